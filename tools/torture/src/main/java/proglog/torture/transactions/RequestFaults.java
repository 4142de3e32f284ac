package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/// Chooses the faults of requests at random, and counts them. For many threads.
final class RequestFaults implements Proxy.Faults {

    private static final int ONE_END_IN = 5;
    private static final int ONE_PRODUCE_IN = 20;

    private final Random random;
    private final Duration longestDelay;
    private final Harness harness;
    private final Set<Protocol> used = ConcurrentHashMap.newKeySet();

    RequestFaults(Random random, Duration longestDelay, Harness harness) {
        this.random = random;
        this.longestDelay = longestDelay;
        this.harness = harness;
    }

    @Override
    public RequestFault choose(RequestHeader header) {
        List<RequestFault> covered = RequestFault.coveredFor(header);
        if (covered.isEmpty()) {
            return RequestFault.NONE;
        }
        int odds = header.apiKey() == ApiKeys.END_TXN ? ONE_END_IN : ONE_PRODUCE_IN;
        RequestFault fault =
                random.nextInt(odds) == 0
                        ? covered.get(random.nextInt(covered.size()))
                        : RequestFault.NONE;
        Protocol protocol = Protocol.of(header).orElseThrow();
        used.add(protocol);
        harness.count(
                "%s requests %s, %s"
                        .formatted(header.apiKey().name, protocol.words(), fault.words()));
        return fault;
    }

    @Override
    public void awaitLateDelivery() throws InterruptedException {
        Thread.sleep(random.nextLong(longestDelay.toMillis()));
    }

    @Override
    public void note(String event) {
        harness.note(event);
    }

    /// Whether a producer has sent a request of `protocol`.
    boolean hasSeen(Protocol protocol) {
        return used.contains(protocol);
    }
}
