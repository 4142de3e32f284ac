package mylog.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// Raft whose roles own their state. A rejection names the index that the follower wants next.
public final class MyRaft implements RaftServer.WithSnapshots {

    private sealed interface Role {}

    private record Following() implements Role {}

    private record Running(Set<String> votes) implements Role {}

    private record Leading(Map<String, Link> links) implements Role {}

    private static final class Link {
        final long stay; // the index of the change that has added the follower in this term, or 0
        long next;
        long match;
        long due; // the tick of the next request
        boolean isBusy; // entries are on their way

        Link(long stay, long next) {
            this.stay = stay;
            this.next = next;
        }
    }

    private final Host host;
    private final String id;
    private final int maxEntries;
    private final java.util.random.RandomGenerator random;
    private final RaftLog log;
    private Role role = new Following();
    private long term;
    private String vote;
    private long now;
    private long timeout;
    private long committed;
    private long applied;

    public MyRaft(Start start, Host host) {
        this.host = host;
        id = start.id();
        maxEntries = start.maxEntries();
        random = start.random();
        log = new RaftLog(start.snapshot(), start.log());
        term = start.term();
        vote = start.votedFor();
        committed = log.base();
        applied = committed;
        newTimeout();
    }

    @Override
    public void tick() {
        now++;
        applyCommitted();
        if (role instanceof Leading leading) {
            for (var link : leading.links().entrySet()) {
                if (link.getValue().due <= now) {
                    send(link.getKey(), link.getValue());
                }
            }
        } else if (now >= timeout && voters().contains(id)) {
            write(term + 1, id);
            newTimeout();
            role = new Running(new HashSet<>());
            for (String other : others()) {
                host.send(other, new RequestVote(term, id, log.last(), log.termAt(log.last())));
            }
            count(id);
        }
    }

    @Override
    public void receive(Message message) {
        if (message.term() > term) {
            if (role instanceof Leading) {
                newTimeout();
            }
            role = new Following();
            write(message.term(), "");
        }
        boolean isCurrent = message.term() == term;
        switch (message) {
            case RequestVote request -> {
                boolean isGranted = isCurrent && grant(request);
                host.send(request.from(), new RequestVote.Reply(term, id, isGranted));
            }
            case AppendEntries request when isCurrent -> accept(request);
            case AppendEntries request -> answer(request.from(), false, 1 + request.prevLogIndex(), request.call());
            case InstallSnapshot request when isCurrent -> install(request);
            case InstallSnapshot request -> answer(request.from(), false, 1 + request.lastIncludedIndex(), request.call());
            case RequestVote.Reply reply when isCurrent && reply.voteGranted() -> count(reply.from());
            case AppendEntries.Reply reply when isCurrent -> advance(reply);
            default -> {}
        }
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        if (!(role instanceof Leading leading)) {
            return false;
        }
        var entry = new LogEntry(log.last() + 1, term, content);
        log.put(entry);
        leading.links().keySet().retainAll(others());
        long stay = content instanceof VoterSet ? entry.index() : 0;
        for (String other : others()) {
            Link link = leading.links().computeIfAbsent(other, _ -> new Link(stay, entry.index()));
            if (link.isBusy) {
                link.due = now + 1;
            } else {
                send(other, link);
            }
        }
        host.writeEntries(List.of(entry));
        commit(leading);
        return true;
    }

    @Override
    public void compact(long index, Bytes state) {
        log.rebase(new Snapshot(index, log.termAt(index), log.votersAt(index), state));
        host.writeSnapshot(log.snapshot());
    }

    private List<String> voters() {
        return log.votersAt(log.last()).servers();
    }

    private List<String> others() {
        return voters().reversed().stream().filter(voter -> !voter.equals(id)).toList();
    }

    private void newTimeout() {
        timeout = now + 2L * ELECTION_TICKS - random.nextInt(ELECTION_TICKS + 1);
    }

    private void write(long newTerm, String newVote) {
        if (newTerm != term || !newVote.equals(vote)) {
            term = newTerm;
            vote = newVote;
            host.writeTerm(term, vote);
        }
    }

    private boolean grant(RequestVote request) {
        int order = Long.compare(request.lastLogTerm(), log.termAt(log.last()));
        boolean isBehind = order < 0 || (order == 0 && request.lastLogIndex() < log.last());
        if (isBehind || !(vote.isEmpty() || vote.equals(request.from()))) {
            return false;
        }
        write(term, request.from());
        newTimeout();
        return true;
    }

    private void count(String voter) {
        if (role instanceof Running running && voters().contains(voter)) {
            running.votes().add(voter);
            if (2 * running.votes().size() > voters().size()) {
                role = new Leading(new TreeMap<>());
                propose(new LogEntry.Blank());
            }
        }
    }

    private void accept(AppendEntries request) {
        role = new Following();
        newTimeout();
        long before = request.prevLogIndex();
        if (!log.has(before, request.prevLogTerm())) {
            answer(request.from(), false, Math.min(before, log.last() + 1), request.call());
            return;
        }
        List<LogEntry> fresh =
                request.entries().stream().dropWhile(e -> log.has(e.index(), e.term())).toList();
        if (!fresh.isEmpty()) {
            fresh.forEach(log::put);
            host.writeEntries(fresh);
        }
        long match = before + request.entries().size();
        committed = Math.max(committed, Math.min(match, request.leaderCommit()));
        answer(request.from(), true, match, request.call());
    }

    private void install(InstallSnapshot request) {
        role = new Following();
        newTimeout();
        long index = request.lastIncludedIndex();
        if (index > applied) {
            log.rebase(request.snapshot());
            host.writeSnapshot(log.snapshot());
            applied = index;
            committed = Math.max(committed, index);
        }
        answer(request.from(), true, index, request.call());
    }

    private void answer(String to, boolean success, long index, long call) {
        host.send(to, new AppendEntries.Reply(term, id, success, index, call));
    }

    private void send(String to, Link link) {
        link.due = now + HEARTBEAT_TICKS - random.nextInt(3);
        link.isBusy = link.next <= log.last();
        if (link.next <= log.base()) {
            host.send(to, new InstallSnapshot(term, id, log.snapshot(), link.stay));
        } else {
            long before = link.next - 1;
            List<LogEntry> entries = log.from(link.next, maxEntries);
            host.send(to, new AppendEntries(term, id, before, log.termAt(before), entries, committed, link.stay));
        }
    }

    private void advance(AppendEntries.Reply reply) {
        if (!(role instanceof Leading leading)) {
            return;
        }
        Link link = leading.links().get(reply.from());
        if (link == null || reply.call() != link.stay) {
            return;
        }
        long tried = link.next;
        if (reply.success()) {
            link.match = Math.max(link.match, reply.matchIndex());
            commit(leading);
        } else {
            link.next = Math.min(tried, reply.matchIndex());
        }
        link.next = Math.max(link.next, link.match + 1);
        if (link.next > log.last()) {
            link.isBusy = false;
        } else if (link.next != tried) {
            send(reply.from(), link);
        }
    }

    private void commit(Leading leading) {
        for (long index = committed + 1; index <= log.last(); index++) {
            long wanted = index;
            long copies = 1 + leading.links().values().stream().filter(l -> l.match >= wanted).count();
            if (2 * copies <= voters().size()) {
                break;
            }
            if (log.termAt(index) == term) {
                committed = index;
            }
        }
        applyCommitted();
    }

    private void applyCommitted() {
        while (applied < committed) {
            host.apply(log.get(++applied));
        }
    }
}
