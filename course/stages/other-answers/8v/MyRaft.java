package mylog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// Each role is an object. Each input ends by writing the whole state and then sending. The leader
/// sends only on ticks, and does not wait for a reply before it sends more. A follower sends the
/// leader back by a whole term. The leader commits on the next tick. A follower that has a
/// snapshot's last entry commits it and drops the snapshot, and it answers a request from before
/// its commit index with that index. The leader believes every rejection, even against an earlier
/// acknowledgement, so it needs no `call` for a voter that returns.
public final class MyRaft implements RaftServer.WithSnapshots {

    private sealed interface Role {}

    private record Follower() implements Role {}

    private record Candidate(Set<String> votes) implements Role {}

    private record Leader(Map<String, Long> sent, Map<String, Long> acked) implements Role {}

    private final Start start;
    private final Host host;
    private final String id;
    private final TreeMap<Long, LogEntry> log = new TreeMap<>(); // the first is for the snapshot
    private Snapshot snapshot;
    private final List<Map.Entry<String, Message>> outbox = new ArrayList<>();
    private Role role = new Follower();
    private long term;
    private String vote;
    private long commit;
    private long applied;
    private long now;
    private long deadline;

    public MyRaft(Start start, Host host) {
        this.start = start;
        this.host = host;
        id = start.id();
        term = start.term();
        vote = start.votedFor();
        jumpTo(start.snapshot());
        start.log().forEach(this::add);
        postpone();
    }

    private void jumpTo(Snapshot later) {
        log.clear();
        beginWith(later);
        commit = later.lastIncludedIndex();
        applied = commit;
    }

    private void beginWith(Snapshot later) {
        snapshot = later;
        log.headMap(later.lastIncludedIndex()).clear();
        add(new LogEntry(later.lastIncludedIndex(), later.lastIncludedTerm(), later.voters()));
    }

    private void add(LogEntry entry) {
        log.put(entry.index(), entry);
    }

    private List<LogEntry> between(long after, long to) {
        return List.copyOf(log.subMap(after, false, to, true).values());
    }

    @Override
    public void compact(long index, Bytes state) {
        beginWith(new Snapshot(index, log.get(index).term(), votersAt(index), state));
        flush();
    }

    private void postpone() {
        deadline = now + start.random().nextInt(ELECTION_TICKS, 2 * ELECTION_TICKS + 1);
    }

    private long last() {
        return log.lastKey();
    }

    private List<String> voters() {
        return votersAt(last()).servers();
    }

    private VoterSet votersAt(long end) {
        long index = end;
        while (!(log.get(index).content() instanceof VoterSet)) {
            index--;
        }
        return (VoterSet) log.get(index).content();
    }

    private void flush() {
        host.writeTerm(term, vote);
        host.writeSnapshot(snapshot);
        host.writeEntries(between(log.firstKey(), last()));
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
                if (now % 4 == 0 || leader.sent().getOrDefault(voter, 0L) < last()) {
                    replicate(leader, voter);
                }
            }
            for (long index = last(); index > commit && log.get(index).term() == term; index--) {
                long wanted = index;
                var have =
                        voters().stream()
                                .filter(v ->
                                        v.equals(id)
                                                || leader.acked().getOrDefault(v, 0L) >= wanted);
                commit = 2 * have.count() > voters().size() ? index : commit;
            }
        } else if (now > deadline && voters().contains(id)) {
            term++;
            vote = id;
            postpone();
            role = new Candidate(new TreeSet<>());
            var request = new RequestVote(term, id, last(), log.get(last()).term());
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
            add(new LogEntry(last() + 1, term, new LogEntry.Blank()));
            voters().forEach(other -> replicate(leader, other));
        }
    }

    private void replicate(Leader leader, String to) {
        long from = leader.sent().getOrDefault(to, last());
        if (from < log.firstKey() && !to.equals(id)) {
            leader.sent().put(to, log.firstKey());
            outbox.add(Map.entry(to, new InstallSnapshot(term, id, snapshot, now)));
            return;
        }
        long end = Math.min(last(), from + start.maxEntries());
        leader.sent().put(to, end);
        if (!to.equals(id)) {
            List<LogEntry> entries = between(from, end);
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
            long newer = request.lastLogTerm() - log.get(last()).term();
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
        } else if (message instanceof InstallSnapshot request) {
            Message reply = isCurrent ? install(request.snapshot()) : reply(false, last());
            outbox.add(Map.entry(request.from(), reply));
        } else if (isCurrent && message instanceof RequestVote.Reply reply && reply.voteGranted()) {
            tally(reply.from());
        } else if (isCurrent
                && message instanceof AppendEntries.Reply reply
                && role instanceof Leader leader) {
            long index = reply.matchIndex();
            if (reply.success()) {
                leader.acked().merge(reply.from(), index, Math::max);
            } else if (index < leader.sent().getOrDefault(reply.from(), 0L)) {
                leader.sent().put(reply.from(), index);
                leader.acked().computeIfPresent(reply.from(), (_, acked) -> Math.min(acked, index));
            }
        }
        flush();
    }

    private Message install(Snapshot received) {
        role = new Follower();
        postpone();
        long index = received.lastIncludedIndex();
        if (index > last()
                || (index > commit && log.get(index).term() != received.lastIncludedTerm())) {
            jumpTo(received);
        }
        commit = Math.max(commit, index);
        return reply(true, commit);
    }

    private Message copy(AppendEntries request) {
        role = new Follower();
        postpone();
        long index = request.prevLogIndex();
        if (index < commit) {
            return reply(true, commit);
        }
        if (index > last()) {
            return reply(false, last());
        }
        long found = log.get(index).term();
        if (found != request.prevLogTerm()) {
            while (index > commit && log.get(index).term() == found) {
                index--;
            }
            return reply(false, index);
        }
        for (LogEntry entry : request.entries()) {
            index++;
            if (index > last() || log.get(index).term() != entry.term()) {
                log.tailMap(index).clear();
                add(entry);
            }
        }
        commit = Math.max(commit, Math.min(request.leaderCommit(), index));
        return reply(true, index);
    }

    private Message reply(boolean success, long index) {
        return new AppendEntries.Reply(term, id, success, index, 0);
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        if (role instanceof Leader leader) {
            leader.acked().keySet().retainAll(voters());
            add(new LogEntry(last() + 1, term, content));
            flush();
        }
        return role instanceof Leader;
    }
}
