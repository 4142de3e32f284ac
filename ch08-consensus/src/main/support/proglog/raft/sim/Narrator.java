package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import proglog.raft.LogEntry;

/// Says in plain sentences what a step was, and what it has changed. For one step.
final class Narrator {

    private final ServerView before;
    private final ServerView after;
    private final Move move;
    private final String name;

    Narrator(ServerView before, ServerView after, Move move) {
        this.move = move;
        this.before = before;
        this.after = after;
        this.name = after.name();
    }

    List<String> tell(ClusterStep step) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                switch (step) {
                    case ClusterStep.Wake _, ClusterStep.Tick _ -> wake();
                    case ClusterStep.Deliver deliver ->
                            new MessageNarrator(before, after, move).tell(deliver.message());
                    case ClusterStep.Sync _ -> name + " has stored on disk what it had to.";
                    case ClusterStep.Crash _ -> crash();
                    case ClusterStep.Restart _ -> name + " starts again, with what is on its disk.";
                    case ClusterStep.ReplaceDisk _ -> name + " starts again with an empty disk.";
                    case ClusterStep.Append _ -> append();
                    case ClusterStep.Read _ -> "A client asks " + name + " for the log's length.";
                    case ClusterStep.TakeSnapshot _ -> snapshot();
                    case ClusterStep.AddVoter add -> order("give " + add.voter() + " a vote");
                    case ClusterStep.RemoveVoter remove ->
                            order("remove the voter " + remove.voter());
                    case ClusterStep.Transfer transfer ->
                            order("hand leadership over to " + transfer.target());
                });
        addChanges(sentences);
        return sentences;
    }

    private String wake() {
        if (move.activity().isPresent() && move.sent.isEmpty() && after.term() == before.term()) {
            return name + " gets ticks, and sends nothing.";
        }
        if (before.leads() && after.term() == before.term()) {
            return after.leads()
                    ? name + " sends heartbeats."
                    : name + " gets no responses from a majority.";
        }
        return switch (after.role()) {
            case PRE_CANDIDATE ->
                    name + " hears no leader. It asks whether it would win an election.";
            case CANDIDATE, LEADER ->
                    "%s hears no leader. It starts an election in term %s and votes for itself."
                            .formatted(name, after.term());
            case FOLLOWER ->
                    name
                            + " hears no leader."
                            + (move.sent.isEmpty() ? " It starts no election." : "");
        };
    }

    private String crash() {
        return after.lastIndex() < before.lastIndex()
                ? "%s crashes. Its log from index %s on was not on its disk and is lost."
                        .formatted(name, after.lastIndex() + 1)
                : name + " crashes.";
    }

    private String append() {
        if (after.lastIndex() == before.lastIndex()) {
            return "A client asks %s to append a value. %s rejects the request."
                    .formatted(name, name);
        }
        LogEntry last = after.entries().getLast();
        return "A client asks %s to append %s. It gets index %s."
                .formatted(name, ServerView.word(last), last.index());
    }

    private String snapshot() {
        if (after.discarded() == before.discarded()
                && move.activity().isPresent()
                && before.commitIndex() > before.discarded()) {
            return "%s is told to compact its log up to index %s."
                    .formatted(name, before.commitIndex());
        }
        return after.discarded() > before.discarded()
                ? "%s replaces its log up to index %s by a snapshot."
                        .formatted(name, after.discarded())
                : name + " has nothing new to take a snapshot of.";
    }

    private String order(String what) {
        String told = "An operator tells %s to %s.".formatted(name, what);
        return before.leads() ? told : told + " It is not the leader, and rejects the request.";
    }

    private void addChanges(List<String> sentences) {
        if (before.isUp() && !after.voters().isEmpty() && !after.voters().equals(before.voters())) {
            sentences.add("Its voters are now %s.".formatted(after.voters()));
        }
        boolean isFair = move.breach().isEmpty();
        if (after.leads() && (!before.leads() || after.term() > before.term())) {
            sentences.add(
                    "%s%s leads term %s."
                            .formatted(isFair ? "That is a majority: " : "", name, after.term()));
            if (after.lastIndex() > before.lastIndex()) {
                sentences.add("It appends a blank at index %s.".formatted(after.lastIndex()));
            }
        }
        if (before.leads() && after.isUp() && !after.leads()) {
            sentences.add(name + " steps down.");
        }
        if (after.isUp() && after.commitIndex() > before.commitIndex()) {
            sentences.add(
                    !isFair
                            ? "%s commits index %s.".formatted(name, after.commitIndex())
                            : after.leads()
                                    ? "A majority has index %s, so it is committed."
                                            .formatted(after.commitIndex())
                                    : "%s learns that index %s is committed."
                                            .formatted(name, after.commitIndex()));
        }
    }
}
