package mylog.raft;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// The leader pipelines: it sends each entry once, without waiting for replies, up to a window.
/// After a rejection it probes, with one request at a time, and goes back by one entry without a
/// hint. Each such attempt has a new `call`, so late replies do not disturb it. A commit is announced
/// on the next tick.
public final class MyRaft implements RaftServer.WithSnapshots {

    private static final String NO_VOTE = "";
private static final int WINDOW = 8; // requests

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /// What a leader knows of a follower's log.
    private static final class Progress {
        final long firstCall; // replies with a lower one are from an earlier stay
long call; // of the present attempt
long nextIndex; // after what has been sent, unless it probes
long matchIndex;
boolean isProbing = true;

Progress(long call, long nextIndex) {
this.firstCall = call;
this.call = call;
this.nextIndex = nextIndex;
}
}

private final Start start;
    private final Host host;
    private final RaftLog log;
    private long term;
    private String votedFor;
    private long applied; // also the commit index: an entry is applied at once
    private Role role = Role.FOLLOWER;
    private int ticksLeft; // until a leader's next heartbeat, or another server's next election
    private final Set<String> votes = new HashSet<>();
    private final Map<String, Progress> followers = new HashMap<>();
    private long calls; // in this term

    public MyRaft(Start start, Host host) {
        this.start = start;
        this.host = host;
        this.log = new RaftLog(start.snapshot(), start.log(), host);
        this.applied = log.snapshotIndex();
        this.term = start.term();
        this.votedFor = start.votedFor();
        resetElectionTimer();
    }

    @Override
    public void tick() {
        ticksLeft--;
        if (ticksLeft > 0) {
            return;
        }
        if (role == Role.LEADER) {
            sendToAll();
        } else if (voters().contains(start.id())) {
            startElection();
        }
    }

    @Override
    public void receive(Message message) {
        if (message.term() > term) {
            writeTerm(message.term(), NO_VOTE);
            follow();
        }
        switch (message) {
            case RequestVote request -> vote(request);
            case AppendEntries request -> accept(request);
            case InstallSnapshot request -> acceptSnapshot(request);
            case RequestVote.Reply reply when reply.term() == term -> count(reply);
            case AppendEntries.Reply reply when reply.term() == term -> advance(reply);
            default -> {} // a reply of an earlier term says nothing about this one
        }
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        if (role != Role.LEADER) {
            return false;
        }
        log.append(term, content);
        if (content instanceof VoterSet) {
            calls++;
            followers.keySet().retainAll(voters()); // a removed voter may return with an empty disk
        }
        others().forEach(this::fillTheWindow);
commitWhatAMajorityHas();
        return true;
    }

    @Override
    public void compact(long index, Bytes state) {
        log.compact(index, state);
    }

    private void writeTerm(long newTerm, String vote) {
        term = newTerm;
        votedFor = vote;
        host.writeTerm(term, votedFor);
    }

    private void resetElectionTimer() {
        ticksLeft = ELECTION_TICKS + start.random().nextInt(ELECTION_TICKS);
    }

    private void follow() {
        if (role == Role.LEADER) {
            resetElectionTimer();
        }
        role = Role.FOLLOWER;
    }

    private List<String> voters() {
        return log.voters();
    }

    private List<String> others() {
        return voters().stream().filter(voter -> !voter.equals(start.id())).toList();
    }

    private void startElection() {
        writeTerm(term + 1, start.id());
        role = Role.CANDIDATE;
        resetElectionTimer();
        var request = new RequestVote(term, start.id(), log.lastIndex(), log.lastTerm());
        others().forEach(voter -> host.send(voter, request));
        votes.clear();
        count(new RequestVote.Reply(term, start.id(), true));
    }

    private void vote(RequestVote request) {
        boolean isFree = votedFor.equals(NO_VOTE) || votedFor.equals(request.candidateId());
        boolean isUpToDate = log.isNoNewerThan(request.lastLogIndex(), request.lastLogTerm());
        boolean isGranted = request.term() == term && isFree && isUpToDate;
        if (isGranted) {
            writeTerm(term, request.candidateId());
            resetElectionTimer();
        }
        host.send(request.from(), new RequestVote.Reply(term, start.id(), isGranted));
    }

    private void count(RequestVote.Reply reply) {
        if (role == Role.CANDIDATE && reply.voteGranted()) {
            votes.add(reply.from());
            if (voters().stream().filter(votes::contains).count() > voters().size() / 2) {
                lead();
            }
        }
    }

    private void lead() {
        role = Role.LEADER;
        followers.clear();
calls = 0;
        propose(new LogEntry.Blank()); // entries of earlier terms are committed with it
sendToAll();
    }

    private void accept(AppendEntries request) {
        if (request.term() < term) {
            answer(request, false, 0);
            return;
        }
        follow();
        resetElectionTimer();
        if (!log.has(request.prevLogIndex(), request.prevLogTerm())) {
            answer(request, false, 0);
            return;
        }
        log.merge(request.entries());
        long matchIndex = request.prevLogIndex() + request.entries().size();
        answer(request, true, matchIndex);
        applyUpTo(Math.min(request.leaderCommit(), matchIndex));
    }

    private void answer(AppendEntries request, boolean success, long matchIndex) {
        var reply = new AppendEntries.Reply(term, start.id(), success, matchIndex, request.call());
        host.send(request.from(), reply);
    }

    private void acceptSnapshot(InstallSnapshot request) {
        boolean isCurrent = request.term() == term;
        long index = request.lastIncludedIndex();
        var reply = new AppendEntries.Reply(term, start.id(), isCurrent, index, request.call());
        if (isCurrent) {
            follow();
            resetElectionTimer();
            install(request.snapshot());
        }
        host.send(request.from(), reply);
    }

    // A late snapshot must not take the state machine back.
    private void install(Snapshot snapshot) {
        if (snapshot.lastIncludedIndex() > applied) {
            log.install(snapshot);
            applied = snapshot.lastIncludedIndex();
        }
    }

    private void sendToAll() {
        ticksLeft = HEARTBEAT_TICKS;
        others().forEach(this::sendEntries);
    }

    private void fillTheWindow(String follower) {
Progress progress = progress(follower);
long end = Math.min(log.lastIndex(), progress.matchIndex + (long) WINDOW * start.maxEntries());
while (!progress.isProbing && progress.nextIndex <= end) {
sendEntries(follower);
}
}

private void sendEntries(String follower) {
Progress progress = progress(follower);
long before = progress.nextIndex - 1;
if (before < log.snapshotIndex()) {
progress.isProbing = true;
host.send(follower, new InstallSnapshot(term, start.id(), log.snapshot(), progress.call));
return;
}
List<LogEntry> entries = log.after(before, start.maxEntries());
host.send(follower, new AppendEntries(term, start.id(), before, log.termAt(before), entries, applied, progress.call));
progress.nextIndex += progress.isProbing ? 0 : entries.size();
}

// The first guess is that a follower lacks only the last entry.
    private Progress progress(String follower) {
        return followers.computeIfAbsent(
                follower, _ -> new Progress(calls, Math.max(1, log.lastIndex())));
    }

    private void advance(AppendEntries.Reply reply) {
        if (role != Role.LEADER || !voters().contains(reply.from())) {
            return;
        }
        Progress progress = progress(reply.from());
        if (reply.call() < progress.firstCall) {
            return; // it tells of a disk that the follower may have lost since
        }
        if (reply.success() && reply.matchIndex() > progress.matchIndex) {
progress.matchIndex = reply.matchIndex();
progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1);
progress.isProbing = false;
commitWhatAMajorityHas();
fillTheWindow(reply.from());
} else if (!reply.success() && reply.call() == progress.call) {
progress.nextIndex = Math.max(progress.matchIndex + 1, progress.isProbing ? progress.nextIndex - 1 : 0);
progress.isProbing = true;
progress.call = ++calls;
sendEntries(reply.from());
}
}

private void commitWhatAMajorityHas() {
        long[] ascending = voters().stream().mapToLong(this::matchIndex).sorted().toArray();
        long index = ascending[(ascending.length - 1) / 2];
        if (index > applied && log.termAt(index) == term) {
            applyUpTo(index);
ticksLeft = 1;
}
    }

    private long matchIndex(String voter) {
        return voter.equals(start.id()) ? log.lastIndex() : progress(voter).matchIndex;
    }

    private void applyUpTo(long index) {
        while (applied < index) {
            applied++;
            host.apply(log.get(applied));
        }
    }
}
