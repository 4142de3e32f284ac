package mylog.raft;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import proglog.raft.AppendEntries;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.RaftServer;
import proglog.raft.RequestVote;

/// One server of Raft, as in the paper's figure 2. Not thread-safe.
public final class MyRaft implements RaftServer {

    private static final String NO_VOTE = "";

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    private final Start start;
    private final Host host;
    private long term;
    private String votedFor = NO_VOTE;
    private Role role = Role.FOLLOWER;
    private int ticksLeft; // until a leader's next heartbeat, or another server's next election
    private final Set<String> votes = new HashSet<>();

    public MyRaft(Start start, Host host) {
        this.start = start;
        this.host = host;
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
        } else {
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
            case RequestVote.Reply reply when reply.term() == term -> count(reply);
            default -> {} // a reply of an earlier term says nothing about this one
        }
    }

    @Override
    public boolean propose(LogEntry.Content content) {
        throw new UnsupportedOperationException("stage replication");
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
        return start.founders();
    }

    private List<String> others() {
        return voters().stream().filter(voter -> !voter.equals(start.id())).toList();
    }

    private void startElection() {
        writeTerm(term + 1, start.id());
        role = Role.CANDIDATE;
        resetElectionTimer();
        var request = new RequestVote(term, start.id(), 0, 0);
        others().forEach(voter -> host.send(voter, request));
        votes.clear();
        count(new RequestVote.Reply(term, start.id(), true));
    }

    private void vote(RequestVote request) {
        boolean isFree = votedFor.equals(NO_VOTE) || votedFor.equals(request.candidateId());
        boolean isGranted = request.term() == term && isFree;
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
        sendToAll();
    }

    private void accept(AppendEntries request) {
        if (request.term() < term) {
            answer(request, false, 0);
            return;
        }
        follow();
        resetElectionTimer();
        answer(request, true, 0);
    }

    private void answer(AppendEntries request, boolean success, long matchIndex) {
        var reply = new AppendEntries.Reply(term, start.id(), success, matchIndex, request.call());
        host.send(request.from(), reply);
    }

    private void sendToAll() {
        ticksLeft = HEARTBEAT_TICKS;
        var heartbeat = new AppendEntries(term, start.id(), 0, 0, List.of(), 0, 0);
        others().forEach(follower -> host.send(follower, heartbeat));
    }
}
