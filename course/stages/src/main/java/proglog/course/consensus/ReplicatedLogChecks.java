package proglog.course.consensus;

import static proglog.course.ListLog.FAR;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.Consensus;
import proglog.consensus.EngineKind;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;
import proglog.course.Checks;
import proglog.course.Log;
import proglog.course.Steps;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;
import proglog.course.seeds.Seeds;

/// Stage 8i: an append goes through Raft, and says truly what has come of it. First on a Raft that
/// follows a script, then on three real nodes.
@Checks
public abstract class ReplicatedLogChecks extends Steps {

    /// The reader's machine on `log`.
    protected abstract StateMachine<Long> machine(Log log);

    /// The reader's replicated log.
    protected abstract Log replicated(Consensus<Long> raft, Log local);

    private Appends appends(long end) {
        return new Appends(this::machine, this::replicated, end);
    }

    @Test
    void appendsABatchWithOneCommand() {
        try (Appends run = appends(0)) {
            run.append(List.of("green", "blue"));
            run.commit(run.waiting.getFirst(), 7);
        }
    }

    @Test
    void keepsTheThreeOutcomesApart() {
        for (Exception failure : failures()) {
            try (Appends run = appends(0)) {
                run.append(List.of("red"));
                run.fail(run.waiting.getFirst(), failure);
            }
        }
    }

    static List<Exception> failures() {
        var refusal = new NotLeaderException("a", Optional.empty());
        return List.of(
                refusal,
                new LogUnavailableException("the disk is full", new IOException("no space")),
                new OutcomeUnknownException("no majority"),
                new OutcomeUnknownException("deposed", refusal),
                new IllegalStateException("stopped", refusal),
                new CorruptLogException("wrong checksum"),
                new IOException("broken pipe"),
                new TimeoutException("too slow"));
    }

    @Test
    void servesManyClientsWhateverRaftDoes() {
        Seeds.of(30).check(this::play);
    }

    private void play(Draws draws) throws IOException {
        try (Appends run = appends(draws.between(0, FAR))) {
            List<Appends.Client> waiting = run.waiting;
            draws.steps(
                    20,
                    Move.of(6, () -> run.append(Values.drawn(draws, run.steps().size()))),
                    Move.of(3, () -> run.commit(draws.oneOf(waiting), draws.between(0, FAR)))
                            .when(() -> !waiting.isEmpty()),
                    Move.of(3, () -> run.fail(draws.oneOf(waiting), draws.oneOf(failures())))
                            .when(() -> !waiting.isEmpty()),
                    Move.of(1, () -> run.interrupt(draws.oneOf(waiting)))
                            .when(() -> !waiting.isEmpty()),
                    Move.of(1, () -> run.elect(draws.between(1, FAR), !draws.oneIn(3))),
                    Move.of(
                            1,
                            () ->
                                    run.applyRecord(
                                            Values.drawn(draws, run.steps().size()).getFirst())),
                    Move.of(2, () -> run.read(draws.between(-1, 3), draws.between(0, 20))));
            run.closeTheLog();
        }
    }

    @Test
    void letsHundredsOfAppendsWaitAtOnce() {
        try (Appends run = appends(0)) {
            while (run.waiting.size() < 300 + 4 * Runtime.getRuntime().availableProcessors()) {
                run.append(List.of("red"));
            }
            while (!run.waiting.isEmpty()) {
                run.commit(run.waiting.getLast(), FAR - run.waiting.size());
            }
        }
    }

    @Test
    void outlivesItsLeaderOnSofaJRaft(@TempDir Path folder) throws IOException {
        outlivesItsLeader(EngineKind.JRAFT, folder);
    }

    @Test
    void outlivesItsLeaderOnYourRaft(@TempDir Path folder) throws IOException {
        outlivesItsLeader(EngineKind.COURSE, folder);
    }

    private void outlivesItsLeader(EngineKind engine, Path folder) throws IOException {
        appends(0).closeTheLog(); // starts no node for a class that is blank
        var design =
                new LocalCluster.Design(
                        engine, LocalCluster.inMemory(), this::machine, this::replicated);
        try (var cluster = new LocalCluster(design, folder, this::step)) {
            cluster.startAll();
            int red = (int) cluster.append("red", "green");
            String leader = cluster.awaitLeader();
            cluster.stop(leader);
            int blue = (int) cluster.append("blue");
            cluster.restart(leader);

            List<String> records = cluster.awaitSameRecords(Math.max(red + 2, blue + 1));

            require(
                    records.subList(red, red + 2).equals(List.of("red", "green"))
                            && records.get(blue).equals("blue"),
                    "An acknowledged record is not at its offset.",
                    "Are the stages before this one green? ./learn check 8");
        }
    }
}
