package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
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
                    case ClusterStep.Sync _ ->
                            Sentence.of("%s has stored on disk what it had to.", name);
                    case ClusterStep.Crash _ -> crash();
                    case ClusterStep.Restart _ ->
                            Sentence.of("%s starts again, with what is on its disk.", name);
                    case ClusterStep.ReplaceDisk _ ->
                            Sentence.of("%s starts again with an empty disk.", name);
                    case ClusterStep.Append _ -> append();
                    case ClusterStep.Propose command ->
                            Sentence.of(
                                    "A client gives %s a command of %s zeros.",
                                    name, command.bytes());
                    case ClusterStep.Read _ ->
                            Sentence.of("A client asks %s for the log's length.", name);
                    case ClusterStep.SaveState _ ->
                            Sentence.of(
                                    "The host of %s stores the state after index %s.",
                                    name, before.commitIndex());
                    case ClusterStep.TakeSnapshot _ -> snapshot();
                    case ClusterStep.AddVoter add ->
                            order(Sentence.of("add the voter %s", add.voter()));
                    case ClusterStep.RemoveVoter remove ->
                            order(Sentence.of("remove the voter %s", remove.voter()));
                    case ClusterStep.Transfer transfer ->
                            order(Sentence.of("hand leadership over to %s", transfer.target()));
                });
        addChanges(sentences);
        return sentences;
    }

    private String wake() {
        if (move.activity().isPresent() && move.sent.isEmpty() && after.term() == before.term()) {
            return Sentence.of("%s gets ticks, and sends nothing.", name);
        }
        if (before.leads() && after.term() == before.term()) {
            return after.leads()
                    ? Sentence.of("%s sends %s.", name, load())
                    : Sentence.of("%s gets no responses from a majority.", name);
        }
        return switch (after.role()) {
            case PRE_CANDIDATE ->
                    Sentence.of(
                            "%s hears no leader. It asks whether it would win an election.", name);
            case CANDIDATE, LEADER ->
                    Sentence.of(
                            "%s hears no leader. It starts an election in term %s and votes for"
                                    + " itself.",
                            name, after.term());
            case FOLLOWER ->
                    Sentence.of("%s hears no leader.", name)
                            + (move.sent.isEmpty() ? " It starts no election." : "");
        };
    }

    private String load() {
        if (!move.sent(InstallSnapshot.class).isEmpty()) {
            return "its snapshot";
        }
        return move.sent(AppendEntries.class).stream().allMatch(one -> one.entries().isEmpty())
                ? "heartbeats"
                : "entries";
    }

    private String crash() {
        return after.lastIndex() < before.lastIndex()
                ? Sentence.of(
                        "%s crashes. Its log from index %s on was not on its disk and is lost.",
                        name, after.lastIndex() + 1)
                : Sentence.of("%s crashes.", name);
    }

    private String append() {
        if (after.lastIndex() == before.lastIndex()) {
            return Sentence.of(
                    "A client asks %s to append a value. %s rejects the request.", name, name);
        }
        LogEntry last = after.entries().getLast();
        return Sentence.of(
                "A client asks %s to append %s. It gets index %s.",
                name, ServerView.word(last), last.index());
    }

    private String snapshot() {
        if (move.compactedUpTo == 0) {
            return Sentence.of("%s has nothing new to take a snapshot of.", name);
        }
        return Sentence.of(
                after.discarded() == move.compactedUpTo
                        ? "%s replaces its log up to index %s by a snapshot."
                        : "%s is told to compact its log up to index %s.",
                name,
                move.compactedUpTo);
    }

    private String order(String what) {
        String told = Sentence.of("An operator tells %s to %s.", name, what);
        return before.leads() ? told : told + " It is not the leader, and rejects the request.";
    }

    private void addChanges(List<String> sentences) {
        if (before.isUp() && !after.voters().isEmpty() && !after.voters().equals(before.voters())) {
            sentences.add(Sentence.of("Its voters are now %s.", after.voters()));
        }
        boolean isFair = move.breach().isEmpty();
        if (after.leads() && (!before.leads() || after.term() > before.term())) {
            sentences.add(
                    Sentence.of(
                            "%s%s leads term %s.",
                            isFair ? "That is a majority: " : "", name, after.term()));
            if (after.lastIndex() > before.lastIndex()) {
                sentences.add(Sentence.of("It appends a blank at index %s.", after.lastIndex()));
            }
        }
        if (before.leads() && after.isUp() && !after.leads()) {
            sentences.add(Sentence.of("%s steps down.", name));
        }
        if (after.isUp() && after.commitIndex() > before.commitIndex()) {
            sentences.add(
                    !isFair
                            ? Sentence.of("%s commits index %s.", name, after.commitIndex())
                            : after.leads()
                                    ? Sentence.of(
                                            "A majority has index %s, so it is committed.",
                                            after.commitIndex())
                                    : Sentence.of(
                                            "%s learns that index %s is committed.",
                                            name, after.commitIndex()));
        }
    }
}
