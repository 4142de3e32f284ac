package proglog.course.consensus;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.course.Checks;
import proglog.course.ListLog;
import proglog.course.Log;
import proglog.course.consensus.Machines.Node;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;
import proglog.course.seeds.Seeds;

/// Stage 8h: the same commands give every node the same log, also after a restart or a snapshot.
@Checks
public abstract class MachineChecks {

    /// The reader's machine on `log`.
    protected abstract StateMachine<Long> machine(Log log);

    /// The reader's command that appends `values`.
    protected abstract Bytes command(List<byte[]> values);

    private Machines machines() {
        return new Machines(this::machine, this::command);
    }

    @Test
    void appendsEachValueOnceAlsoAfterARestart() {
        Machines run = machines();
        Node a = run.start("a");
        run.commit(2, List.of("red"));
        run.commit(1, List.of("green", "blue"));

        a.applyAll();
        a.restart();
        run.commit(4, List.of("red"));
        a.applyAll();
    }

    @Test
    void goesOnFromTheSnapshotOfAnotherNode() {
        Machines run = machines();
        Node a = run.start("a");
        Node b = run.start("b");
        run.commit(2, List.of("red", "green"));
        a.applyAll();

        b.restore(a.snapshot(), Integer.MAX_VALUE);
        run.commit(1, List.of("blue"));
        b.applyAll();
    }

    @Test
    void keepsTheLogsEqualWhateverRaftDoes() {
        Seeds.of(100).check(this::play);
    }

    @Test
    void carriesVeryManyAndVeryLargeValues() {
        Machines run = machines();
        Node a = run.start("a");
        Node b = run.start("b");
        run.commit(1, Collections.nCopies(70_000, "v"));
        run.commit(1, List.of("x".repeat(1_100_000), ""));

        a.applyAll();
        b.restore(a.snapshot(), 8192);
        run.commit(ListLog.FAR, List.of("red"));
        b.applyAll();
        b.restart();
        b.applyAll();
    }

    private void play(Draws draws) {
        Machines run = machines();
        var nodes = Stream.of("a", "b", "c").limit(draws.between(2, 3)).map(run::start).toList();
        draws.steps(
                24,
                Move.of(6, () -> apply(run, draws.oneOf(nodes), draws)),
                Move.of(2, () -> draws.oneOf(nodes).restart()),
                Move.of(2, () -> draws.oneOf(nodes).snapshot()),
                Move.of(3, () -> restore(run, draws.oneOf(nodes), draws))
                        .when(() -> !run.snapshots.isEmpty()),
                Move.of(1, () -> draws.oneOf(nodes).failAfter(draws.between(0, 3))));
    }

    private static void apply(Machines run, Node node, Draws draws) {
        if (!node.isBehind()) {
            run.commit(draws.between(1, ListLog.FAR), Values.drawn(draws, run.records.size()));
        }
        node.apply();
    }

    private static void restore(Machines run, Node node, Draws draws) {
        int most = draws.oneIn(2) ? draws.between(1, 8192) : Integer.MAX_VALUE;
        node.restore(draws.oneOf(run.snapshots), most);
    }
}
