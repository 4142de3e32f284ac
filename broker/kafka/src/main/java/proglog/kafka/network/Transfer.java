package proglog.kafka.network;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import proglog.background.BackgroundFailures;
import proglog.kafka.protocol.Limits;

/// Watches a request arrive or a response leave. The share of a transfer that is too slow stalls,
/// and the connection is closed if that share is revoked. For the connection's event loop.
///
/// It counts ticks of the event loop, not time, so a pause of the node is not the client's fault.
final class Transfer {

    /// A client must move this much in each [Limits#GRACE], and a sixteenth of a larger transfer.
    static final int STRIDE_BYTES = 256 << 10;

    static final Duration TICK = Duration.ofMillis(100);

    enum Kind {
        REQUEST("sends a request", "check its network, or lower batch.size"),
        RESPONSE("reads a response", "poll more often, or lower fetch.max.bytes");

        private final String activity;
        private final String advice;

        Kind(String activity, String advice) {
            this.activity = activity;
            this.advice = advice;
        }
    }

    private final Kind kind;
    private final Client client;
    private final MemoryPool.Share share;
    private final int size;
    private @Nullable Future<?> ticks;
    private long moved; // since the last stride
    private long slowTicks;
    private long silentTicks;
    private boolean isStalled;
    private boolean hasEnded;

    Transfer(Kind kind, Client client, MemoryPool.Share share, int size) {
        this.kind = kind;
        this.client = client;
        this.share = share;
        this.size = size;
    }

    /// Sends and watches a response, from any thread. Its bytes count against `share` until they
    /// are written, and the result then completes.
    static CompletableFuture<?> send(ByteBuf frame, Client client, MemoryPool.Share share) {
        int size = frame.readableBytes();
        share.force(size <= Limits.FREE_BYTES ? 0 : size);
        Transfer transfer = new Transfer(Kind.RESPONSE, client, share, size);
        CompletableFuture<@Nullable Void> sent = new CompletableFuture<>();
        // In slices, to see its progress, and so that the client decrypts while the node encrypts.
        while (frame.readableBytes() > STRIDE_BYTES) {
            client.write(frame.readRetainedSlice(STRIDE_BYTES), () -> transfer.moved(STRIDE_BYTES));
        }
        client.write(
                frame,
                () -> {
                    share.close();
                    transfer.end();
                    sent.complete(null);
                });
        if (size > Limits.FREE_BYTES || !client.channel().isWritable()) {
            client.execute(transfer::watch);
        }
        return sent;
    }

    /// The node waits for the client from now on.
    void watch() {
        if (ticks == null && !hasEnded) {
            long millis = TICK.toMillis();
            ticks =
                    client.channel()
                            .eventLoop()
                            .scheduleWithFixedDelay(
                                    () -> BackgroundFailures.attempt("kafka-io", this::tick),
                                    millis,
                                    millis,
                                    TimeUnit.MILLISECONDS);
        }
    }

    private int stride() {
        return Math.max(STRIDE_BYTES, size / 16);
    }

    void moved(int bytes) {
        silentTicks = 0;
        moved += bytes;
        if (moved >= stride()) {
            moved = 0;
            slowTicks = 0;
            resume();
        }
    }

    private void tick() {
        if (++silentTicks >= Limits.IDLE.dividedBy(TICK)) {
            client.cutOff(
                    "the client %s of %s bytes, and has stalled for %s s; %s"
                            .formatted(kind.activity, size, Limits.IDLE.toSeconds(), kind.advice));
        } else if (++slowTicks == Limits.GRACE.dividedBy(TICK)) {
            isStalled = true;
            share.stall(this::revoke);
        }
    }

    // For any thread.
    private void revoke() {
        client.execute(this::cutOffIfStalled);
    }

    private void cutOffIfStalled() {
        if (isStalled) {
            client.cutOff(
                    ("the client %s of %s bytes at less than %s bytes in %s ms, while other clients"
                                    + " wait for memory; %s, or give the node more heap")
                            .formatted(
                                    kind.activity,
                                    size,
                                    stride(),
                                    Limits.GRACE.toMillis(),
                                    kind.advice));
        }
    }

    private void resume() {
        if (isStalled) {
            isStalled = false;
            share.resume();
        }
    }

    /// The node waits for the client no more.
    void end() {
        hasEnded = true;
        resume();
        if (ticks != null) {
            ticks.cancel(false);
        }
    }
}
