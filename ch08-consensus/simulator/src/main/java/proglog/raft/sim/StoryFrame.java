package proglog.raft.sim;

import java.util.List;
import java.util.Optional;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;
import proglog.raft.PreVote;
import proglog.raft.ReadIndex;
import proglog.raft.RequestVote;
import proglog.raft.TimeoutNow;

/// One step of a story, and the servers after it. Immutable.
///
/// @param step what happened
/// @param text what it meant
/// @param breach how it broke a rule of figure 2, if it did
/// @param servers all of them, always in the same order
record StoryFrame(
        ClusterStep step, String text, Optional<String> breach, List<ServerView> servers) {

    private static final String EARLIER_STAY =
            "This late copy is from before its sender lost its disk.";

    /// This frame, for a message that was sent before its sender's disk was replaced.
    StoryFrame ofAnEarlierStay() {
        return new StoryFrame(step, EARLIER_STAY, breach, servers);
    }

    boolean isOfAnEarlierStay() {
        return text.equals(EARLIER_STAY);
    }

    /// The server that sent what arrived in this step, or an empty name.
    String from() {
        return step instanceof ClusterStep.Deliver deliver ? deliver.message().from() : "";
    }

    /// What happened, in a word or two. A long number keeps only its last digits.
    String label() {
        return switch (step) {
            case ClusterStep.Deliver deliver ->
                    label(deliver.message()).replaceAll("\\d{2,}(\\d\\d)", "…$1");
            case ClusterStep.Wake _, ClusterStep.Tick _ -> "timer";
            case ClusterStep.Sync _ -> "disk";
            case ClusterStep.Crash _ -> "crash";
            case ClusterStep.Restart _ -> "restart";
            case ClusterStep.ReplaceDisk _ -> "new disk";
            case ClusterStep.Append _, ClusterStep.Propose _ -> "append";
            case ClusterStep.Read _ -> "read";
            case ClusterStep.SaveState _ -> "save";
            case ClusterStep.TakeSnapshot _ -> "snapshot";
            case ClusterStep.AddVoter add -> "add " + add.voter();
            case ClusterStep.RemoveVoter remove -> "remove " + remove.voter();
            case ClusterStep.Transfer transfer -> "transfer";
        };
    }

    private static String label(Message message) {
        return switch (message) {
            case RequestVote _ -> "vote?";
            case RequestVote.Reply reply -> reply.voteGranted() ? "yes" : "no";
            case PreVote _ -> "would you?";
            case PreVote.Reply reply -> reply.voteGranted() ? "I would" : "no";
            case AppendEntries request -> label(request);
            case AppendEntries.Reply reply ->
                    (reply.success() ? "has " : "no: ") + reply.matchIndex();
            case InstallSnapshot _ -> "snapshot";
            case InstallSnapshot.Reply _ -> "go on";
            case TimeoutNow _ -> "lead!";
            case ReadIndex _ -> "read?";
            case ReadIndex.Reply reply -> "from " + reply.readIndex();
        };
    }

    private static String label(AppendEntries request) {
        long first = request.prevLogIndex() + 1;
        return switch (request.entries().size()) {
            case 0 -> "heartbeat";
            case 1 -> "entry " + first;
            default -> first + " to " + (first + request.entries().size() - 1);
        };
    }
}
