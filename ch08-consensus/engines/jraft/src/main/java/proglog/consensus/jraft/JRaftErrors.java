package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import proglog.CommitLogException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.NotLeaderException;

/// Translates JRaft's errors to our exceptions, which say whether nothing has happened or whether
/// the outcome is unknown. Immutable.
///
/// @param node the name of this node
record JRaftErrors(String node, LeadershipTracker leadership) {

    NotLeaderException notLeader() {
        return new NotLeaderException(node, leadership.current().leader());
    }

    /// For a command. After JRaft's error EPERM, only the text says whether the command was queued.
    CommitLogException ofCommand(Status status) {
        String text = String.valueOf(status.getErrorMsg());
        RaftError error = status.getRaftError();
        if (error == RaftError.EBUSY) {
            return new LogUnavailableException(node + " is busy: " + text);
        }
        boolean wasQueued = !text.equals("Is not leader.") && !text.startsWith("expected_term=");
        return error == RaftError.EPERM && !wasQueued
                ? notLeader()
                : new OutcomeUnknownException("%s failed to commit: %s".formatted(node, text));
    }

    /// For a snapshot: the log has lost nothing.
    CommitLogException ofSnapshot(Status status) {
        return new LogUnavailableException(
                "%s cannot take a snapshot: %s".formatted(node, status.getErrorMsg()));
    }

    /// For a change of voters, or a transfer of leadership.
    CommitLogException ofChange(String change, Status status) {
        String text = String.valueOf(status.getErrorMsg());
        RaftError error = status.getRaftError();
        if (error == RaftError.EPERM && text.startsWith("Not leader")) {
            return notLeader();
        }
        String message = "%s could not %s: %s".formatted(node, change, text);
        return error == RaftError.EBUSY || error == RaftError.ECATCHUP || error == RaftError.EINVAL
                ? new LogUnavailableException(message)
                : new OutcomeUnknownException(message);
    }
}
