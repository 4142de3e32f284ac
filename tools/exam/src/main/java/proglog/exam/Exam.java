package proglog.exam;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// The parts of the exam in their order, and what the reader is told. For one thread only.
record Exam(Plan plan, PrintStream out) {

    // So small that nodes restart from snapshots, and catch up by them, while the faults last.
    private static final long SNAPSHOT_BYTES = 1024 * 1024;

    private static final boolean CAN_PAUSE =
            !System.getProperty("os.name", "").startsWith("Windows");

    /// How an exam has ended.
    enum Outcome {
        PASSED,
        FAILED,
        /// The reader has passed, but a line of the scorecard is missing.
        INCOMPLETE
    }

    /// @throws IOException if the exam reaches no verdict, through no fault of the reader's cluster
    Outcome run() throws IOException, InterruptedException {
        if (!survivesFaults()) {
            return Outcome.FAILED;
        }
        if (plan.isScored()) {
            return score();
        }
        pass();
        return Outcome.PASSED;
    }

    // ./learn records the reader's success when it sees this line.
    private void pass() {
        out.println(
                """

                PASSED: every acknowledged record is on every node, once and in its place.
                The exam cannot see a missing sync or a rare race, so ./learn check must stay green.\
                """);
    }

    private boolean survivesFaults() throws IOException, InterruptedException {
        List<Fault> faults =
                Fault.schedule(plan.seed(), plan.isQuick() ? 1 : 2).stream()
                        .filter(fault -> CAN_PAUSE || !fault.kind().isPause())
                        .toList();
        out.printf(
                "faults: your three nodes and %s of your clients, seed %s%n",
                Writers.STEADY, plan.seed());
        if (!CAN_PAUSE) {
            out.println("  Windows has no signal that pauses a process, so pauses are left out");
        }
        Entrant reader = plan.reader().withSnapshotsEvery(SNAPSHOT_BYTES);
        try (Sitting sitting = Sitting.open(reader, plan.folder().resolve("faults"))) {
            Optional<Story> story = new FaultRun(sitting, out).run(faults, reader.clients());
            if (story.isEmpty()) {
                out.printf("  %s records, and no violation%n", sitting.history().end());
            }
            return isCorrect(story, sitting);
        }
    }

    // The measured cluster is checked, too: some mistakes need a high load.
    private Outcome score() throws InterruptedException {
        out.printf(
                "load: your three nodes and %s of the model answer's clients%s%n",
                ScoreRun.CALLERS, plan.isQuick() ? "" : ", for about a minute");
        Function<ClientConfig, Client> clients;
        Optional<Scorecard.Line> own;
        try {
            clients = plan.model().clients();
            own = checkedScore(clients);
        } catch (IOException failure) {
            pass();
            out.printf(
                    "The exam could not set up its load, so this run has no score: %s%n",
                    failure.getMessage());
            return Outcome.INCOMPLETE;
        }
        if (own.isEmpty()) {
            return Outcome.FAILED;
        }
        pass();
        return compare(own.get(), clients);
    }

    // Empty if the reader's cluster has failed.
    private Optional<Scorecard.Line> checkedScore(Function<ClientConfig, Client> clients)
            throws IOException, InterruptedException {
        try (Sitting sitting = open(plan.reader())) {
            Verdict verdict = new Verdict(sitting);
            Optional<Scorecard.Line> line = Optional.empty();
            try {
                line =
                        Optional.of(
                                new ScoreRun(sitting, plan.isQuick())
                                        .run(plan.reader().name(), clients));
            } catch (IOException failure) {
                verdict.add(failure);
            }
            return isCorrect(verdict.story(), sitting) ? line : Optional.empty();
        }
    }

    private Outcome compare(Scorecard.Line own, Function<ClientConfig, Client> clients)
            throws InterruptedException {
        out.printf(
                "%nHere is your score. Our clusters follow%s; Ctrl-C skips them.%n%n",
                plan.isQuick() ? "" : ", in about a minute each");
        Scorecard card = Scorecard.begin(own, out);
        for (Entrant other : plan.others()) {
            card.add(
                    other.name(),
                    folder(other),
                    () -> {
                        try (Sitting sitting = open(other)) {
                            return new ScoreRun(sitting, plan.isQuick()).run(other.name(), clients);
                        }
                    });
        }
        card.end();
        if (plan.isQuick()) {
            out.println(
                    "--quick measures JVMs that have not warmed up, so these figures are low, and"
                            + " yours, the first, most of all");
        }
        return card.isComplete() ? Outcome.PASSED : Outcome.INCOMPLETE;
    }

    private Sitting open(Entrant entrant) throws IOException {
        return Sitting.open(entrant.withFlagsOf(plan.flags()), folder(entrant));
    }

    private Path folder(Entrant entrant) {
        return plan.folder().resolve("score-" + entrant.name().replace(' ', '-'));
    }

    private boolean isCorrect(Optional<Story> story, Sitting sitting) {
        story.ifPresent(told ->
                out.printf(
                        """

                        %s

                        Until the next exam, each node's files and output (a.log), and every operation (history.txt)
                        are in %s
                        %s repeats the faults, but not their exact timing.
                        """,
                        told.text(), sitting.folder(), plan.repetition()));
        return story.isEmpty();
    }
}
