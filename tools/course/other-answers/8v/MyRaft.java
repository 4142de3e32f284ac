package mylog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import proglog.raft.AppendEntries;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;
import proglog.raft.VoterSet;

/// Each role is an object. Each input ends by writing the whole state and then sending. The leader
/// sends only on ticks, and does not wait for a reply before it sends more. A follower sends the
/// leader back by a whole term. The leader commits on the next tick.
public final class MyRaft implements RaftServer {

    private sealed interface Role {}

    private record Follower() implements Role {}

    private record Candidate(Set<String> votes) implements Role {}

    private record Leader(Map<String, Integer> sent, Map<String, Integer> acked) implements Role {}

    private final Start start;
    private final Host host;
    private final String id;
    private final List<LogEntry> log = new ArrayList<>(); // with an entry at index 0
    private final List<Map.Entry<String, Message>> outbox = new ArrayList<>();
    private Role role = new Follower();
    private long term;
    private String vote;
    private int commit;
    private int applied;
    private long now;
    private long deadline;

    public MyRaft(Start start, Host host) {
        this.start = start;
        this.host = host;
        id = start.id();
        term = start.term();
        vote = start.votedFor();
        log.add(new LogEntry(0, 0, VoterSet.of(start.founders().toArray(String[]::new))));
        log.addAll(start.log());
        postpone();
    }

    private void postpone() {
        deadline = now + start.random().nextInt(ELECTION_TICKS, 2 * ELECTION_TICKS + 1);
    }

    private int last() {
        return log.size() - 1;
    }

    private List<String> voters() {
        int index = last();
        while (!(log.get(index).content() instanceof VoterSet)) {
            index--;
        }
        return ((VoterSet) log.get(index).content()).servers();
    }

    private void flush() {
        host.writeTerm(term, vote);
        host.writeEntries(log.subList(1, log.size()));
        outbox.forEach(one -> host.send(one.getKey(), one.getValue()));
        outbox.clear();
        while (applied < commit) {
            host.apply(log.get(++applied));
        }
    }

    @Override
    public void tick() {
        now++;
        if (role instanceof Leader leader) {
            for (String voter : voters()) {
                if (now % 4 == 0 || leader.sent().getOrDefault(voter, 0) < last()) {
                    replicate(leader, voter);
                }
            }
            for (int index = last(); index > commit && log.get(index).term() == term; index--) {
                int wanted = index;
                var have =
                        voters().stream()
                                .filter(v ->
                                        v.equals(id)
                                                || leader.acked().getOrDefault(v, 0) >= wanted);
                commit = 2 * have.count() > voters().size() ? index : commit;
            }
        } else if (now > deadline && voters().contains(id)) {
            term++;
            vote = id;
            postpone();
            role = new Candidate(new TreeSet<>());
            var request = new RequestVote(term, id, last(), log.getLast().term());
            voters().stream()
                    .filter(v -> !v.equals(id))
                    .forEach(v -> outbox.add(Map.entry(v, request)));
            tally(id);
        }
        flush();
    }

    private void tally(String voter) {
        if (role instanceof Candidate(Set<String> votes)
                && voters().contains(voter)
                && votes.add(voter)
                && 2 * votes.size() > voters().size()) {
            Leader leader = new Leader(new TreeMap<>(), new TreeMap<>());
            role = leader;
            log.add(new LogEntry(log.size(), term, new LogEntry.Blank()));
            voters().forEach(other -> replicate(leader, other));
        }
    }

    private void replicate(Leader leader, String to) {
        int from = leader.sent().getOrDefault(to, last());
        int end = Math.min(last(), from + start.maxEntries());
        leader.sent().put(to, end);
        if (!to.equals(id)) {
            List<LogEntry> entries = log.subList(from + 1, end + 1);
            outbox.add(
                    Map.entry(
                            to,
                            new AppendEntries(
                                    term, id, from, log.get(from).term(), entries, commit, now)));
        }
    }

    @Override
    public void receive(Message message) {
        if (message.term() > term) {
            if (role instanceof Leader) {
                postpone();
            }
            term = message.term();
            vote = "";
            role = new Follower();
        }
        boolean isCurrent = message.term() == term;
        if (message instanceof RequestVote request) {
            long newer = request.lastLogTerm() - log.getLast().term();
            boolean yes =
                    isCurrent
                            && (vote.isEmpty() || vote.equals(request.from()))
                            && (newer > 0 || (newer == 0 && request.lastLogIndex() >= last()));
            if (yes) {
                vote = request.from();
                postpone();
            }
            outbox.add(Map.entry(request.from(), new RequestVote.Reply(term, id, yes)));
        } else if (message instanceof AppendEntries request) {
            outbox.add(Map.entry(request.from(), isCurrent ? copy(request) : reply(false, last())));
        } else if (isCurrent && message instanceof RequestVote.Reply reply && reply.voteGranted()) {
            tally(reply.from());
        } else if (isCurrent
                && message instanceof AppendEntries.Reply reply
                && role instanceof Leader leader) {
            int index = (int) reply.matchIndex();
            if (reply.success()) {
                leader.acked().merge(reply.from(), index, Math::max);
            } else if (index < leader.sent().getOrDefault(reply.from(), 0)) {
                leader.sent()
                        .put(
                                reply.from(),
                                Math.max(index, leader.acked().getOrDefault(reply.from(), 0)));
            }
        }
        flush();
    }

    private Message copy(AppendEntries request) {
        role = new Follower();
        postpone();
        int index = (int) request.prevLogIndex();
        if (index > last()) {
            return reply(false, last());
        }
        long found = log.get(index).term();
        if (found != request.prevLogTerm()) {
            return reply(
                    false, (int) log.stream().filter(entry -> entry.term() < found).count() - 1);
        }
        for (LogEntry entry : request.entries()) {
            index++;
            if (index > last() || log.get(index).term() != entry.term()) {
                log.subList(index, log.size()).clear();
                log.add(entry);
            }
        }
        commit = Math.max(commit, (int) Math.min(request.leaderCommit(), index));
        return reply(true, index);
    }

    private Message reply(boolean success, int index) {
        return new AppendEntries.Reply(term, id, success, index, 0);
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        if (role instanceof Leader leader) {
            leader.acked().keySet().retainAll(voters());
            log.add(new LogEntry(log.size(), term, content));
            flush();
        }
        return role instanceof Leader;
    }
}
