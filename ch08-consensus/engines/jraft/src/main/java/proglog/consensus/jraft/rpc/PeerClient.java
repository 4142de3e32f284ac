package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import proglog.consensus.PeerChannel;

/// Calls one other node: entries go over a link or one stream, everything else over another stream.
/// Thread-safe.
///
/// It gives up a connection that brings no responses: after a partition, TCP would wait as long
/// again before it retransmits. A connection that shares a slow network with a snapshot is only
/// late.
final class PeerClient {

    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long PIECE_NANOS = TimeUnit.SECONDS.toNanos(5); // of a snapshot, at most
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long NEVER_NANOS = TimeUnit.DAYS.toNanos(36_500);

    private final PeerChannel channel;
    private final CatchUpThrottle throttle;
    private final AtomicLong lastResponse = new AtomicLong(System.nanoTime());
    private final FollowerProgress progress = new FollowerProgress();
    private final RpcStream append;
    private final RpcStream control;
    private volatile boolean isSilent; // the last call timed out; written by any thread
    private volatile long fetchNanos = System.nanoTime() - PIECE_NANOS; // by a download's thread

    PeerClient(PeerChannel channel, CatchUpThrottle throttle, Optional<RpcStream.Sharing> sharing) {
        this.channel = channel;
        this.throttle = throttle;
        this.append = new RpcStream(channel, RpcFrame.APPEND, this::responded, sharing);
        this.control = new RpcStream(channel, RpcFrame.CONTROL, this::responded, sharing);
    }

    boolean connect() {
        return channel.connect();
    }

    boolean awaitConnected(Duration timeout) {
        return channel.awaitConnected(timeout);
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    /// As [PeerChannel#patience].
    Duration slowness() {
        return channel.patience();
    }

    /// How the other node catches up, if this one leads.
    FollowerProgress progress() {
        return progress;
    }

    /// Whether the other node catches up, and lacks the entry at `index`.
    ///
    /// @param next the index of its next entry; 0 if it has not responded yet
    /// @param lag the size of the entries from an index on
    boolean lacks(long index, long next, LongUnaryOperator lag) {
        var seen = new FollowerProgress.Seen(isConnected(), next, append.transferNanos());
        return progress.lacks(index, seen, lag, System.nanoTime());
    }

    /// Sends `request`. `callback` is called once, with the response or the failure.
    void send(Message request, InvokeCallback callback, long timeoutMillis) {
        if (isIdle() && !isSilent) {
            responded(); // the silence begins with this request
        }
        if (request instanceof GetFileRequest) {
            fetchNanos = System.nanoTime();
        }
        // The response comes when the whole snapshot is installed. With JRaft's timeout, a snapshot
        // of more than some 30 GB would start again for ever. The connection shows a dead node.
        long timeout =
                request instanceof InstallSnapshotRequest
                        ? NEVER_NANOS
                        : Math.max(
                                TimeUnit.MILLISECONDS.toNanos(timeoutMillis), slowness().toNanos());
        if (RpcFrame.isAppend(request)) {
            long pause = throttle.pauseAfter((AppendEntriesRequest) request, System.nanoTime());
            append.send(request, callback, timeout, pause);
        } else {
            (CommitNotices.isSending() ? append : control).send(request, callback, timeout, 0);
        }
    }

    /// For how long the other node may store nothing, because of what it is being sent: the time of
    /// the entries in flight on a slow network, and for a snapshot the time that it was fetched for
    /// and as much again, in which the node checks it.
    long patienceNanos() {
        return append.transferNanos() + 2 * progress.download().fetchingNanos();
    }

    /// Whether no call is in flight.
    boolean isIdle() {
        return append.isIdle() && control.isIdle();
    }

    private void responded() {
        lastResponse.set(System.nanoTime());
        isSilent = false;
    }

    /// Whether entries have lately failed to reach the other node, although it is connected.
    boolean isWorthARetry(long now) {
        return append.failingSinceNanos().filter(since -> now - since < RETRY_NANOS).isPresent()
                && channel.isConnected();
    }

    /// Ends the calls that have timed out.
    void expire(long now) {
        boolean isEntryLate = append.expire(now);
        boolean isControlLate = control.expire(now);
        boolean isLate = isEntryLate || isControlLate;
        isSilent |= isLate;
        if (isLate
                && now - lastResponse.get() > Math.max(SILENCE_NANOS, slowness().toNanos())
                && !isBusy(now)
                && isConnected()) {
            responded(); // the next connection gets the same time
            cancelAll("it does not respond");
            channel.abandon();
        }
    }

    // Whether a piece of a snapshot may be on its way, in either direction.
    private boolean isBusy(long now) {
        return now - fetchNanos < PIECE_NANOS
                || progress.download().hasFetchedWithin(PIECE_NANOS, now);
    }

    /// Ends all calls.
    void cancelAll(String reason) {
        append.cancel(reason);
        control.cancel(reason);
    }
}
