package proglog.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;

/// Lets the steps of an earlier run happen again, or some of them. Not thread-safe.
///
/// When steps are left out, servers may send other messages than before. So a message that arrives
/// is looked for among those that were sent, and if it is not there, another one of its kind takes
/// its place.
final class Replay {

    private record Kind(String from, String to, Class<?> type) {

        static Kind of(Message message, String to) {
            return new Kind(message.from(), to, message.getClass());
        }
    }

    private final SimulatedCluster cluster;
    private final Map<Kind, List<Message>> sent = new HashMap<>(); // in the order of sending
    private final Map<Kind, List<Message>> missing = new HashMap<>(); // not delivered yet
    private final List<TimedStep> happened = new ArrayList<>();
    private final List<TimedStep> recovery = new ArrayList<>();

    private Replay(Setup setup) {
        this.cluster = new SimulatedCluster(setup);
    }

    /// Returns the failure that the steps end in, if it is one of `property`.
    static Optional<FailedRun> run(Setup setup, List<TimedStep> steps, RaftProperty property) {
        Replay replay = new Replay(setup);
        try {
            steps.forEach(replay::perform);
            if (property == RaftProperty.RECOVERY) {
                long now = steps.isEmpty() ? 0 : steps.getLast().millis();
                RecoveryCheck.run(setup, replay.cluster, now, replay.recovery);
            }
            return Optional.empty();
        } catch (PropertyViolation violation) {
            return Optional.of(FailedRun.of(setup, replay.happened, replay.recovery, violation))
                    .filter(_ -> violation.property() == property);
        }
    }

    /// Performs a script, whose messages no server has sent. Returns the failure that it ends in.
    static Optional<FailedRun> script(
            Setup setup, List<TimedStep> steps, List<TimedStep> happened) {
        SimulatedCluster cluster = new SimulatedCluster(setup);
        try {
            steps.forEach(step -> cluster.perform(step, happened));
            return Optional.empty();
        } catch (PropertyViolation violation) {
            return Optional.of(FailedRun.of(setup, happened, List.of(), violation));
        }
    }

    private void perform(TimedStep timed) {
        Optional<ClusterStep> step = find(timed.step());
        if (step.filter(this::isPossible).isPresent()) {
            cluster.perform(new TimedStep(timed.millis(), step.get()), happened)
                    .forEach(this::send);
        }
    }

    private boolean isPossible(ClusterStep step) {
        return cluster.has(step.server()) && cluster.isPossible(step);
    }

    private void send(OutgoingMessage message) {
        Kind kind = Kind.of(message.message(), message.to());
        sent.computeIfAbsent(kind, _ -> new ArrayList<>()).add(message.message());
        missing.computeIfAbsent(kind, _ -> new ArrayList<>()).add(message.message());
    }

    private Optional<ClusterStep> find(ClusterStep step) {
        if (!(step instanceof ClusterStep.Deliver deliver)) {
            return Optional.of(step);
        }
        Kind kind = Kind.of(deliver.message(), deliver.server());
        List<Message> undelivered = missing.getOrDefault(kind, List.of());
        if (sent.getOrDefault(kind, List.of()).contains(deliver.message())) {
            undelivered.remove(deliver.message());
            return Optional.of(step);
        }
        return undelivered.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClusterStep.Deliver(deliver.server(), undelivered.removeLast()));
    }
}
