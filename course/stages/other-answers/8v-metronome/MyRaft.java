package mylog.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// A Raft without a heartbeat timer: a leader sends each follower one request in every tick, and
/// none for a reply. Entries are applied only in ticks. Hints are coarse, every rejection is
/// believed, and `call` is always 0. Not thread-safe.
public final class MyRaft implements RaftServer.WithSnapshots {

    private record Place(long before, long match) {}

    private final String id;
    private final int maxEntries;
    private final RandomGenerator random;
    private final Host host;
    private final TreeMap<Long, LogEntry> log = new TreeMap<>();
    private final TreeMap<Long, VoterSet> changes = new TreeMap<>();
    private final Map<String, Place> places = new TreeMap<>(); // empty unless it leads
    private final Set<String> votes = new HashSet<>(); // empty unless it is a candidate
    private Snapshot snapshot;
    private String vote;
    private boolean leads;
    private long term;
    private long committed;
    private long applied;
    private long now;
    private long deadline;

    public MyRaft(Start start, Host host) {
        this.host = host;
        id = start.id();
        maxEntries = start.maxEntries();
        random = start.random();
        snapshot = start.snapshot();
        term = start.term();
        vote = start.votedFor();
        committed = base();
        applied = base();
        start.log().forEach(this::remember);
        newTimeout();
    }

    @Override
    public void tick() {
        now++;
        if (leads) {
            places.keySet().forEach(this::send);
        } else if (now >= deadline) {
            newTimeout();
            if (voters().contains(id)) {
                run();
            }
        }
        while (applied < committed) {
            applied++;
            host.apply(log.get(applied));
        }
    }

    @Override
    public void receive(Message message) {
        if (message.term() > term) {
            promise(message.term(), "");
            if (leads) {
                newTimeout();
            }
            leads = false;
            votes.clear();
            places.clear();
        }
        boolean isCurrent = message.term() == term;
        switch (message) {
            case RequestVote request -> vote(request);
            case AppendEntries request when isCurrent -> accept(request);
            case AppendEntries request -> reply(request.from(), false, last(), request.call());
            case InstallSnapshot request when isCurrent -> install(request);
            case InstallSnapshot request -> reply(request.from(), false, last(), request.call());
            case RequestVote.Reply reply when isCurrent -> {
                if (reply.voteGranted() && !votes.isEmpty()) {
                    count(reply.from());
                }
            }
            case AppendEntries.Reply reply when isCurrent -> note(reply);
            default -> {}
        }
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        if (!leads) {
            return false;
        }
        var entry = new LogEntry(last() + 1, term, content);
        remember(entry);
        places.keySet().retainAll(voters());
        for (String voter : voters()) {
            if (!voter.equals(id) && !places.containsKey(voter)) {
                places.put(voter, new Place(entry.index() - 1, 0));
                send(voter); // after a win, or to a newcomer; a leader may send before it writes
            }
        }
        host.writeEntries(List.of(entry));
        commit();
        return true;
    }

    @Override
    public void compact(long index, Bytes state) {
        take(new Snapshot(index, termAt(index), votersAt(index), state));
    }

    private void run() {
        promise(term + 1, id);
        for (String voter : voters().reversed()) {
            if (!voter.equals(id)) {
                host.send(voter, new RequestVote(term, id, last(), termAt(last())));
            }
        }
        votes.clear();
        count(id);
    }

    private void count(String voter) {
        votes.add(voter);
        if (2 * voters().stream().filter(votes::contains).count() > voters().size()) {
            votes.clear();
            leads = true;
            propose(new LogEntry.Blank());
        }
    }

    private void vote(RequestVote request) {
        int order = Long.compare(request.lastLogTerm(), termAt(last()));
        boolean grants =
                request.term() == term
                        && (vote.isEmpty() || vote.equals(request.from()))
                        && (order > 0 || (order == 0 && request.lastLogIndex() >= last()));
        if (grants) {
            if (vote.isEmpty()) {
                promise(term, request.from());
            }
            newTimeout();
        }
        host.send(request.from(), new RequestVote.Reply(term, id, grants));
    }

    private void accept(AppendEntries request) {
        votes.clear();
        newTimeout();
        long before = request.prevLogIndex();
        if (!has(before, request.prevLogTerm())) {
            long hint = before > last() ? last() : Math.max(committed, (before - 1) / 4 * 4);
            reply(request.from(), false, hint, request.call());
            return;
        }
        for (LogEntry entry : request.entries()) {
            if (!has(entry.index(), entry.term())) {
                remember(entry);
                host.writeEntries(List.of(entry));
            }
        }
        long match = before + request.entries().size();
        committed = Math.max(committed, Math.min(match, request.leaderCommit()));
        reply(request.from(), true, match, request.call());
    }

    private void install(InstallSnapshot request) {
        votes.clear();
        newTimeout();
        long index = request.lastIncludedIndex();
        if (index > applied) {
            take(request.snapshot());
            applied = index;
            committed = Math.max(committed, index);
        }
        reply(request.from(), true, index, request.call());
    }

    private void take(Snapshot later) {
        long index = later.lastIncludedIndex();
        long upTo = has(index, later.lastIncludedTerm()) ? index : Long.MAX_VALUE;
        log.headMap(upTo, true).clear();
        changes.headMap(upTo, true).clear();
        snapshot = later;
        host.writeSnapshot(later);
    }

    private void reply(String to, boolean success, long index, long call) {
        host.send(to, new AppendEntries.Reply(term, id, success, index, call));
    }

    private void send(String to) {
        long before = places.get(to).before();
        if (before < base()) {
            host.send(to, new InstallSnapshot(term, id, snapshot, 0));
            return;
        }
        List<LogEntry> entries =
                List.copyOf(log.subMap(before, false, before + maxEntries, true).values());
        host.send(to, new AppendEntries(term, id, before, termAt(before), entries, committed, 0));
    }

    private void note(AppendEntries.Reply reply) {
        Place old = places.get(reply.from());
        if (old == null) {
            return;
        }
        long index = Math.max(0, reply.matchIndex());
        places.put(
                reply.from(),
                reply.success()
                        ? new Place(Math.max(old.before(), index), Math.max(old.match(), index))
                        : new Place(Math.min(old.before(), index), Math.min(old.match(), index)));
        commit();
    }

    private void commit() {
        for (long index = committed + 1; index <= last() && isOnMajority(index); index++) {
            if (termAt(index) == term) {
                committed = index;
            }
        }
    }

    private boolean isOnMajority(long index) {
        long others = places.values().stream().filter(place -> place.match() >= index).count();
        return 2 * (others + 1) > voters().size();
    }

    private void remember(LogEntry entry) {
        log.tailMap(entry.index(), true).clear();
        changes.tailMap(entry.index(), true).clear();
        log.put(entry.index(), entry);
        if (entry.content() instanceof VoterSet voters) {
            changes.put(entry.index(), voters);
        }
    }

    private void promise(long newTerm, String newVote) {
        term = newTerm;
        vote = newVote;
        host.writeTerm(term, vote);
    }

    private void newTimeout() {
        deadline = now + 2 * ELECTION_TICKS - random.nextInt(ELECTION_TICKS + 1);
    }

    private long base() {
        return snapshot.lastIncludedIndex();
    }

    private long last() {
        return base() + log.size();
    }

    private long termAt(long index) {
        return index == base() ? snapshot.lastIncludedTerm() : log.get(index).term();
    }

    private boolean has(long index, long itsTerm) {
        return index <= base() || (index <= last() && termAt(index) == itsTerm);
    }

    private VoterSet votersAt(long index) {
        var change = changes.floorEntry(index);
        return change == null ? snapshot.voters() : change.getValue();
    }

    private List<String> voters() {
        return votersAt(last()).servers();
    }
}
