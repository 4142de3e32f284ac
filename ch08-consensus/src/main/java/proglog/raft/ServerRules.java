package proglog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a server does with a message or a timeout, in whatever role it is: figure 2, "Rules for
/// Servers", "All Servers". Not thread-safe.
final class ServerRules {

    private final ServerState state;
    private final Follower follower;
    private final SnapshotReceiver snapshots;
    private ServerRole role;
    private List<ReadIndex.Reply> reads = new ArrayList<>();

    ServerRules(ServerState state) {
        this.state = state;
        this.follower = new Follower(state);
        this.snapshots = new SnapshotReceiver(state);
        this.role = follower;
    }

    ServerRole role() {
        return role;
    }

    /// Handles a message from any server.
    void receive(Message message) {
        // If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
        // follower (§5.1)
        if (message.term() > state.currentTerm()) {
            state.enterTerm(message.term());
            becomeFollower();
        }
        switch (message) {
            case Message.Request request -> answer(request);
            case Message.Reply reply when reply.term() == state.currentTerm() -> evaluate(reply);
            case Message.Reply _ -> {} // for an earlier term
        }
    }

    private void answer(Message.Request message) {
        switch (message) {
            case RequestVote request -> follower.answer(request);
            case AppendEntries request -> {
                followSenderOf(request);
                follower.accept(request);
            }
            case InstallSnapshot request -> {
                followSenderOf(request);
                snapshots.accept(request);
            }
            case PreVote request ->
                    PreCandidate.answer(
                            request,
                            state,
                            role instanceof Leading || state.timer().hasHeardLeaderLately());
            case TimeoutNow request -> {
                if (request.term() == state.currentTerm() && state.mayStartElection()) {
                    startElection();
                }
            }
            case ReadIndex request -> {
                if (role instanceof Leading leading) {
                    leading.reads().add(request);
                }
            }
        }
    }

    private void evaluate(Message.Reply message) {
        switch (message) {
            case RequestVote.Reply reply -> {
                if (role instanceof Candidate candidate && candidate.hasWon(reply)) {
                    role = Leading.startTerm(state);
                }
            }
            case PreVote.Reply reply -> {
                if (role instanceof PreCandidate candidate && candidate.wouldWin(reply)) {
                    startElection();
                }
            }
            case AppendEntries.Reply reply -> {
                if (role instanceof Leading leading) {
                    leading.leader().receive(reply);
                }
            }
            case InstallSnapshot.Reply reply -> {
                if (role instanceof Leading leading) {
                    leading.leader().receive(reply);
                }
            }
            case ReadIndex.Reply reply -> reads.add(reply);
        }
    }

    /// If AppendEntries RPC received from new leader: convert to follower.
    private void followSenderOf(Message.Request request) {
        if (request.term() == state.currentTerm()) {
            state.follow(request.from());
            state.timer().heardLeader();
            role = follower;
        }
    }

    /// Leaves the current role. A former leader gives the other servers time to elect a new one.
    void becomeFollower() {
        if (role instanceof Leading) {
            state.follow(ServerState.NOBODY);
            state.timer().reset();
        }
        role = follower;
    }

    /// Followers: if election timeout elapses without receiving AppendEntries RPC from current
    /// leader or granting vote to candidate: convert to candidate. Candidates: if election timeout
    /// elapses: start new election.
    void electionTimeout() {
        state.timer().reset();
        if (!state.mayStartElection()) {
            return;
        }
        if (state.config().preVote()) {
            PreCandidate candidate = new PreCandidate(state);
            role = candidate;
            candidate.ask();
        } else {
            startElection();
        }
    }

    private void startElection() {
        Candidate candidate = new Candidate(state);
        role = candidate;
        candidate.startElection();
    }

    Optional<Snapshot> takeInstalledSnapshot() {
        return snapshots.takeInstalled();
    }

    List<ReadIndex.Reply> takeReads() {
        List<ReadIndex.Reply> taken = reads;
        reads = new ArrayList<>();
        return taken;
    }
}
