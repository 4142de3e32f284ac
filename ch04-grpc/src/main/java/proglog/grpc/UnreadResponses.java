package proglog.grpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import proglog.Deadline;

/// Bounds what streams have buffered for clients that do not read. Beyond the limit, the clients
/// that have not read for the longest time are disconnected: ending a call would free nothing, for
/// its status waits behind its responses. Thread-safe.
final class UnreadResponses {

    private static final Duration GRACE = Duration.ofMillis(500);
    private static final long CHECK_MILLIS = 100;

    private final long limit;
    // By call, the oldest first. Guarded by this, as the next two.
    private final Map<Object, Unread> calls = new LinkedHashMap<>();
    private long bytes;
    private boolean isCheckDue;

    private record Unread(long bytes, Deadline grace, ConnectionLimiter.Peer peer) {}

    UnreadResponses(long limit) {
        this.limit = limit;
    }

    /// Notes that `count` bytes of `call` wait for its client.
    synchronized void add(Object call, long count, ConnectionLimiter.Peer peer) {
        if (calls.putIfAbsent(call, new Unread(count, Deadline.after(GRACE), peer)) == null) {
            bytes += count;
            checkSoon();
        }
    }

    synchronized void remove(Object call) {
        Unread read = calls.remove(call);
        bytes -= read == null ? 0 : read.bytes();
    }

    private void checkSoon() {
        if (bytes > limit && !isCheckDue) {
            isCheckDue = true;
            CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> surplus().forEach(this::cutOff));
        }
    }

    private synchronized List<Unread> surplus() {
        List<Unread> stalled = new ArrayList<>();
        for (Map.Entry<Object, Unread> call : List.copyOf(calls.entrySet())) {
            if (bytes > limit && call.getValue().grace().hasPassed()) {
                stalled.add(call.getValue());
                remove(call.getKey());
            }
        }
        isCheckDue = false;
        checkSoon();
        return stalled;
    }

    private void cutOff(Unread stalled) {
        stalled.peer()
                .cutOff(
                        ("the client does not read its stream, and unread responses may"
                                        + " take %s bytes; close unused consumers, or give the"
                                        + " server more heap")
                                .formatted(limit));
    }
}
