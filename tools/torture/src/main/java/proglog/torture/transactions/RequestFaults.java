package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/// Chooses the faults of requests at random, and counts them. For many threads.
final class RequestFaults implements Proxy.Faults {

    private static final int ONE_ASSIGNMENT_IN = 3;

    // A client gives a response up after its request timeout, and librdkafka a heartbeat's after
    // the heartbeat interval.
    private static final Duration LATEST_RESPONSE = Topics.CALL.plusSeconds(2);

    private final Random random;
    private final Optional<Duration> longestDelay; // of a request; empty if none is late
    private final Harness harness;
    private final Set<Protocol> used = ConcurrentHashMap.newKeySet();
    private final NextEnds ends = new NextEnds();
    private volatile boolean isSuspended;

    private RequestFaults(Random random, Optional<Duration> longestDelay, Harness harness) {
        this.random = random;
        this.longestDelay = longestDelay;
        this.harness = harness;
    }

    /// Disturbs requests and responses.
    static RequestFaults ofAll(Random random, Duration longestDelay, Harness harness) {
        return new RequestFaults(random, Optional.of(longestDelay), harness);
    }

    /// Disturbs only responses.
    static RequestFaults ofResponses(Random random, Harness harness) {
        return new RequestFaults(random, Optional.empty(), harness);
    }

    @Override
    public RequestFault choose(RequestHeader header) throws InterruptedException {
        Optional<Protocol> protocol = Protocol.of(header).filter(_ -> longestDelay.isPresent());
        protocol.ifPresent(used::add);
        if (header.apiKey() == ApiKeys.END_TXN) {
            ends.arrive(header.clientId());
        }
        List<RequestFault> covered =
                RequestFault.coveredFor(header).stream()
                        .filter(one ->
                                longestDelay.isPresent() || RequestFault.OF_RESPONSES.contains(one))
                        .toList();
        String requests =
                header.apiKey().name
                        + " requests"
                        + protocol.map(one -> " " + one.words()).orElse("");
        return choose(covered, oneIn(header.apiKey()), requests);
    }

    private int oneIn(ApiKeys key) {
        return switch (key) {
            case END_TXN, TXN_OFFSET_COMMIT -> 5;
            case PRODUCE -> longestDelay.isPresent() ? 20 : 100;
            case FETCH -> 200;
            default -> 40;
        };
    }

    @Override
    public RequestFault chooseForAssignment() {
        return choose(
                RequestFault.OF_RESPONSES, ONE_ASSIGNMENT_IN, "heartbeats that got an assignment");
    }

    private RequestFault choose(List<RequestFault> faults, int oneIn, String requests) {
        if (isSuspended || faults.isEmpty() || random.nextInt(oneIn) != 0) {
            return RequestFault.NONE;
        }
        RequestFault fault = faults.get(random.nextInt(faults.size()));
        harness.count("%s, %s".formatted(requests, fault.words()));
        return fault;
    }

    // Late offsets do harm only between the next transaction's own offsets and its end, which is
    // too short a time to hit by chance.
    @Override
    public void awaitLateDelivery(RequestHeader header) throws InterruptedException {
        if (header.apiKey() == ApiKeys.TXN_OFFSET_COMMIT) {
            if (ends.awaitNextTransaction(header.clientId())) {
                harness.count("TxnOffsetCommit requests that arrived just before a later EndTxn");
            }
        } else {
            Thread.sleep(random.nextLong(longestDelay.orElseThrow().toMillis()));
        }
    }

    // Most are late by little, or no transaction would end within its timeout.
    @Override
    public void awaitLateResponse(RequestHeader header) throws InterruptedException {
        boolean isLong =
                header.apiKey() == ApiKeys.CONSUMER_GROUP_HEARTBEAT || random.nextInt(4) == 0;
        Thread.sleep(random.nextLong(LATEST_RESPONSE.toMillis() / (isLong ? 1 : 10)));
    }

    @Override
    public void note(String event) {
        harness.note(event);
    }

    /// Lets all further requests and responses pass, or disturbs them again.
    void suspend(boolean isSuspended) {
        this.isSuspended = isSuspended;
    }

    /// Whether a producer has sent a request of `protocol`.
    boolean hasSeen(Protocol protocol) {
        return used.contains(protocol);
    }
}
