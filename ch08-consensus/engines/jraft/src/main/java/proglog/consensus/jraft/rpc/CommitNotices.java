package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import java.util.concurrent.Executor;
import proglog.consensus.jraft.log.ReadActivity;

/// Sends the commit index to one follower of a shared group. Thread-safe.
///
/// A notice is one of JRaft's heartbeats, but it takes the link, where it shares a write with other
/// groups' entries. A heartbeat commits only what the follower has acknowledged, so a notice waits
/// for the responses to the entries in flight.
///
/// A follower without a [ReadActivity] gets its notice with the next [#sweep], unless an entry has
/// carried the commit index by then.
final class CommitNotices {

    private static final ScopedValue<CommitNotices> SENDING = ScopedValue.newInstance();

    private final Runnable heartbeat;
    private final Executor pool;
    private int inFlight; // requests with entries; guarded by this
    private boolean isDue; // the same
    private boolean isUnread; // by the follower's last response; the same
    private boolean isPostponed; // the same

    /// @param heartbeat makes JRaft send one; it may wait, and runs on `pool`
    CommitNotices(Runnable heartbeat, Executor pool) {
        this.heartbeat = heartbeat;
        this.pool = pool;
    }

    /// Whether the heartbeat that this thread sends is a notice. If entries have overtaken it, it
    /// goes as an ordinary heartbeat: on the link, its response would queue behind their sync.
    static boolean isSending() {
        return SENDING.isBound() && SENDING.get().isQuiet();
    }

    private synchronized boolean isQuiet() {
        return inFlight == 0;
    }

    /// Sends or postpones a notice as soon as no entries are in flight.
    synchronized void send() {
        isDue = inFlight > 0;
        isPostponed = !isDue;
        if (!isUnread) {
            sweep();
        }
    }

    /// Sends the notice that was postponed, if there is one.
    synchronized void sweep() {
        if (isPostponed) {
            isPostponed = false;
            pool.execute(() -> ScopedValue.where(SENDING, this).run(heartbeat));
        }
    }

    /// `callback` of a request with entries, which are in flight until it has run.
    synchronized InvokeCallback counting(InvokeCallback callback) {
        inFlight++;
        isPostponed = false;
        return new InvokeCallback() {
            @Override
            public void complete(Object result, Throwable failure) {
                callback.complete(result, failure);
                ended(ReadActivity.isUnread(result));
            }

            @Override
            public Executor executor() {
                return callback.executor();
            }
        };
    }

    private synchronized void ended(boolean isUnreadNow) {
        isUnread = isUnreadNow;
        inFlight--;
        if (isDue) {
            send();
        }
    }
}
