package proglog.exam;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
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

    /// Returns whether the reader's cluster is correct.
    ///
    /// @throws IOException if the exam cannot go on, through no fault of that cluster
    boolean run() throws IOException, InterruptedException {
        if (!survivesFaults() || (plan.isScored() && !score())) {
            return false;
        }
        out.println(
                """

                PASSED: every acknowledged record is on every node, once and in its place.
                The exam cannot see a missing sync or a rare race, so ./learn check must stay green.\
                """);
        return true;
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
    private boolean score() throws IOException, InterruptedException {
        out.println("score: one cluster after the other, each with the model answer's client");
        Function<ClientConfig, Client> clients = plan.model().clients();
        List<Scorecard.Line> lines = new ArrayList<>();
        try (Sitting sitting = open(plan.reader())) {
            Verdict verdict = new Verdict(sitting);
            try {
                lines.add(new ScoreRun(sitting, plan.isQuick()).run(plan.reader().name(), clients));
            } catch (IOException failure) {
                verdict.add(failure);
            }
            if (!isCorrect(verdict.story(), sitting)) {
                return false;
            }
        }
        for (Entrant other : plan.others()) {
            try (Sitting sitting = open(other)) {
                lines.add(new ScoreRun(sitting, plan.isQuick()).run(other.name(), clients));
            } catch (IOException failure) {
                throw new IOException(
                        "cannot measure '%s': %s\nits files are in %s"
                                .formatted(other.name(), failure.getMessage(), folder(other)),
                        failure);
            }
        }
        out.printf("%n%s%n", new Scorecard(lines).text());
        if (plan.isQuick()) {
            out.println(
                    "--quick measures JVMs that have not warmed up, so these figures are low, and"
                            + " yours, the first, most of all");
        }
        return true;
    }

    private Sitting open(Entrant entrant) throws IOException {
        out.printf(
                "  measuring: %s%s%n",
                entrant.name(), plan.isQuick() ? "" : ", for about a minute");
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
