package proglog.raft.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;

/// Decides whether, when and how often a message arrives. Not thread-safe.
///
/// The longest delays last for terms: when a server sends a kind of message in a new term, its last
/// one of that kind may arrive, too. A delay of a fixed range would seldom end at such a moment.
final class SimulatedNetwork {

    private record Kind(String from, String to, Class<?> type) {}

    private final Conditions conditions;
    private final RandomGenerator random;
    private final Map<Kind, ClusterStep.Deliver> last = new HashMap<>();

    SimulatedNetwork(Conditions conditions, RandomGenerator random) {
        this.conditions = conditions;
        this.random = random;
    }

    /// Tells `arrivals` of each message that arrives because of this one, and in how many
    /// milliseconds.
    void send(OutgoingMessage sent, BiConsumer<Long, ClusterStep> arrivals) {
        Message message = sent.message();
        ClusterStep.Deliver arrival = new ClusterStep.Deliver(sent.to(), message);
        if (!happens(conditions.lossPercent())) {
            arrivals.accept(conditions.delay(random), arrival);
        }
        if (happens(conditions.repeatPercent())) {
            arrivals.accept(conditions.delay(random), arrival);
        }
        ClusterStep.Deliver before =
                last.put(new Kind(message.from(), sent.to(), message.getClass()), arrival);
        if (before != null
                && before.message().term() < message.term()
                && happens(conditions.stalePercent())) {
            arrivals.accept(conditions.delay(random), before);
        }
    }

    private boolean happens(int percent) {
        return random.nextInt(100) < percent;
    }
}
