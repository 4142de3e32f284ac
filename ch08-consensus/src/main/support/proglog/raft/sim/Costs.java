package proglog.raft.sim;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.raft.RaftServer;

/// A scene on a [CalmNetwork], in which a Raft has to stay within each [Budget]. Immutable.
record Costs(Setup setup, Consumer<CalmNetwork> scene) implements Script {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
    private static final int TWO_ENTRIES = 45; // bytes in a message
    private static final int BURST = 20;
    private static final int COMMON = 100; // entries, which a repair has no need to send
    private static final int MISSED = 6;

    /// The scenes of the subject's scope and of all before it, by name.
    static Map<String, Script> of(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>();
        Milestone scope = subject.scope();
        if (!subject.origin().equals(Origin.ZERO)) {
            return all; // larger numbers cost no more
        }
        all.put("idle-cost", among(3, subject, Costs::idle));
        if (scope.includes(Milestone.REPLICATION)) {
            all.put("append-cost", among(3, subject, Costs::appends));
            all.put("any-command", among(2, subject, Costs::anyCommand));
            all.put("burst-cost", among(3, subject, Costs::burst));
            all.put("catch-up-cost", among(3, subject, Costs::catchUp));
        }
        if (scope.includes(Milestone.COMMIT)) {
            all.put("three-of-four", among(4, subject, calm -> without(calm, "b")));
            all.put("three-of-five", among(5, subject, calm -> without(calm, "c", "e")));
        }
        if (scope.includes(Milestone.LOG_REPAIR)) {
            all.put("repair-cost", among(3, subject, Costs::repair));
        }
        if (scope.includes(Milestone.MEMBERSHIP)) {
            all.put("last-voter", among(3, subject, Costs::shrink));
            all.put("newcomer-cost", among(4, 3, subject, Costs::replaceAVoter));
        }
        if (scope.includes(Milestone.SEND_SNAPSHOTS)) {
            all.put("snapshot-cost", among(3, subject, Costs::catchUpBySnapshot));
        }
        return all;
    }

    private static Script among(int voters, Subject subject, Consumer<CalmNetwork> scene) {
        return among(voters, voters, subject, scene);
    }

    private static Script among(
            int servers, int voters, Subject subject, Consumer<CalmNetwork> scene) {
        var setup =
                new Setup(subject, 0, NAMES.subList(0, servers), voters, false, TWO_ENTRIES, true);
        return new Costs(
                setup,
                calm -> {
                    calm.elect("a");
                    calm.settle();
                    scene.accept(calm);
                });
    }

    @Override
    public Optional<FailedRun> run() {
        return new CalmNetwork(setup).play(scene);
    }

    @Override
    public Story story() {
        var calm = new CalmNetwork(setup);
        var _ = calm.play(scene);
        return calm.story();
    }

    @Override
    public Story story(FailedRun failure) {
        var calm = new CalmNetwork(setup);
        var _ = calm.play(scene);
        return Story.of(failure).from(calm.lastBeginning());
    }

    private static void idle(CalmNetwork calm) {
        calm.settle();
        calm.measure(Budget.IDLE, () -> calm.pass(Budget.IDLE.ticks));
    }

    // At each distance from the last heartbeat.
    private static void appends(CalmNetwork calm) {
        for (int pause = 0; pause < RaftServer.HEARTBEAT_TICKS; pause++) {
            calm.pass(pause);
            calm.measure(Budget.APPEND, () -> calm.append(1));
        }
        idle(calm);
    }

    // Real commands, unlike the simulator's values, may be equal or large.
    private static void anyCommand(CalmNetwork calm) {
        for (int bytes : List.of(2, 2, 3 * 1024 * 1024)) {
            calm.measure(Budget.APPEND, () -> calm.perform(new ClusterStep.Propose("a", bytes)));
        }
    }

    private static void shrink(CalmNetwork calm) {
        calm.perform(new ClusterStep.RemoveVoter("a", "c"));
        calm.settle();
        calm.measure(Budget.APPEND, () -> calm.perform(new ClusterStep.RemoveVoter("a", "b")));
        appends(calm);
    }

    private static void burst(CalmNetwork calm) {
        calm.measure(Budget.BURST, () -> calm.append(BURST));
        idle(calm);
    }

    private static void without(CalmNetwork calm, String... minority) {
        calm.cutOff(minority);
        appends(calm);
    }

    private static void grow(CalmNetwork calm, int values) {
        for (int i = 0; i < values; i++) {
            calm.append(1);
            calm.pass(1);
        }
        calm.settle();
    }

    // Afterwards the follower must cost no more than any other.
    private static void countRepair(CalmNetwork calm, Runnable cause) {
        calm.cutOff();
        calm.measure(Budget.REPAIR, cause);
        calm.settle();
        appends(calm);
    }

    private static void catchUp(CalmNetwork calm) {
        grow(calm, COMMON);
        calm.cutOff("c");
        grow(calm, MISSED);
        countRepair(calm, () -> {});
    }

    // b keeps entries of its term to itself, and c commits others. Then a has to find that out.
    private static void repair(CalmNetwork calm) {
        grow(calm, COMMON);
        calm.elect("b");
        calm.settle();
        calm.cutOff("b");
        calm.append(MISSED);
        calm.elect("c");
        grow(calm, MISSED);
        countRepair(calm, () -> calm.elect("a"));
    }

    private static void replaceAVoter(CalmNetwork calm) {
        grow(calm, MISSED);
        countRepair(calm, () -> calm.perform(new ClusterStep.AddVoter("a", "d")));
        calm.perform(new ClusterStep.RemoveVoter("a", "c"));
        calm.settle();
        without(calm, "b", "c");
    }

    private static void catchUpBySnapshot(CalmNetwork calm) {
        calm.cutOff("c");
        grow(calm, MISSED);
        calm.perform(new ClusterStep.TakeSnapshot("a"));
        countRepair(calm, () -> {});
        calm.perform(new ClusterStep.TakeSnapshot("a"));
        calm.measure(Budget.IDLE, () -> calm.pass(Budget.IDLE.ticks));
    }
}
