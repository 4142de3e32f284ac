package proglog.exam;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// The parts of the exam in their order, and what the reader is told. For one thread only.
record Exam(Plan plan, PrintStream out) {

    // So small that nodes restart from snapshots, and catch up by them, while the faults last.
    private static final long SNAPSHOT_BYTES = 1024 * 1024;

    private static final int LOAD_TURNS = 16;
    private static final int WARM_UP_ROUNDS = 24;
    private static final int QUICK_ROUNDS = 4; // in the place of each of those two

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
                "faults: your three %s and %s of your clients, seed %s%n",
                plan.reader().usesTls() ? "secure nodes" : "nodes", Writers.STEADY, plan.seed());
        if (!CAN_PAUSE) {
            out.println("  Windows has no signal that pauses a process, so pauses are left out");
        }
        Entrant reader = plan.reader().withSnapshotsEvery(SNAPSHOT_BYTES);
        try (Sitting sitting = Sitting.open(reader, plan.folder().resolve("faults"))) {
            Optional<Story> story = new FaultRun(sitting, out).run(faults, reader.clients());
            if (story.isEmpty()) {
                out.printf("  %s records, and no violation%n", sitting.history().end());
            }
            return isCorrect(story, sitting) && (!reader.usesTls() || rejectsStrangers(sitting));
        }
    }

    private boolean rejectsStrangers(Sitting sitting) throws IOException {
        Optional<String> served = new Strangers(sitting).firstServed();
        out.println(
                served.map("%nFAILED: %s (stage secure-node)."::formatted)
                        .orElse(
                                "  every node rejects clients without TLS, a certificate or"
                                        + " permission"));
        return served.isEmpty();
    }

    private Outcome score() throws IOException, InterruptedException {
        out.printf("load: your three nodes and %s of the model answer's clients%n", Load.CALLERS);
        Function<ClientConfig, Client> clients;
        try {
            clients = plan.model().clients();
            if (!survivesLoad(clients)) {
                return Outcome.FAILED;
            }
        } catch (IOException failure) {
            pass();
            out.printf(
                    "The exam could not set up its load, so this run has no score: %s%n",
                    failure.getMessage());
            return Outcome.INCOMPLETE;
        }
        pass();
        return compare(clients);
    }

    // Some mistakes need a high load.
    private boolean survivesLoad(Function<ClientConfig, Client> clients)
            throws IOException, InterruptedException {
        try (Sitting sitting = open(plan.reader(), "load")) {
            Verdict verdict = new Verdict(sitting);
            try {
                Load load = Load.start(sitting, clients);
                for (int left = plan.isQuick() ? QUICK_ROUNDS : LOAD_TURNS; left > 0; left--) {
                    var _ = load.takeTurn();
                }
            } catch (IOException failure) {
                verdict.add(failure);
            }
            return isCorrect(verdict.story(), sitting);
        }
    }

    private Outcome compare(Function<ClientConfig, Client> clients)
            throws IOException, InterruptedException {
        out.printf(
                "%nspeed: your cluster and ours take turns%s; Ctrl-C skips the rest%n%n",
                plan.isQuick() ? "" : ", for about a minute each");
        Scorecard card = new Scorecard(race(clients), plan.reader().usesTls());
        card.lines().forEach(out::println);
        if (plan.isQuick()) {
            out.println("--quick measures JVMs that have not warmed up, so all figures are low.");
        }
        if (card.isComplete()) {
            return Outcome.PASSED;
        }
        out.println("The nodes' files and output are in " + plan.folder());
        return Outcome.INCOMPLETE;
    }

    // The reader's cluster starts anew, since the one that has borne the load would be warmer.
    private List<Race.Result> race(Function<ClientConfig, Client> clients)
            throws IOException, InterruptedException {
        List<Sitting> sittings = new ArrayList<>();
        try {
            Race race = new Race();
            for (Entrant entrant :
                    Stream.concat(Stream.of(plan.reader()), plan.others().stream()).toList()) {
                race.enter(
                        entrant.name(),
                        () -> {
                            sittings.add(
                                    open(entrant, "score-" + entrant.name().replace(' ', '-')));
                            return Load.start(sittings.getLast(), clients);
                        });
            }
            return plan.isQuick() ? race.run(QUICK_ROUNDS, 1) : race.run(WARM_UP_ROUNDS, 2);
        } finally {
            for (Sitting sitting : sittings) {
                sitting.close();
            }
        }
    }

    private Sitting open(Entrant entrant, String directory) throws IOException {
        return Sitting.open(entrant.withFlagsOf(plan.flags()), plan.folder().resolve(directory));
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
