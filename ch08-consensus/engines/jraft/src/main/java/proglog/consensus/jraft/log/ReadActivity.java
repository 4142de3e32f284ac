package proglog.consensus.jraft.log;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Whether a follower's entries are being read, which its responses tell the leader. Thread-safe.
///
/// Kafka's consumers read from the leader, so most followers have no use for prompt
/// `CommitNotices`. A reader that waits at the end of the log reads every entry, however long it
/// has waited. So a follower counts as unread once it has applied some entries, and none has been
/// read for a second.
///
/// The mark is a field that JRaft's message does not declare. An older leader ignores it, and an
/// older follower never sets it.
public final class ReadActivity {

    static final int UNREAD_ENTRIES = 16;
    static final long UNREAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int FIELD = 1_000;
    private static final UnknownFieldSet MARK =
            UnknownFieldSet.newBuilder()
                    .addField(FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                    .build();

    private final AtomicInteger unread = new AtomicInteger(); // entries since the last read
    private volatile long sinceNanos; // of the first of them; written by the thread that applies

    /// An entry has become readable.
    public void applied(long nowNanos) {
        if (unread.get() == 0) {
            sinceNanos = nowNanos;
        }
        unread.updateAndGet(before -> Math.min(UNREAD_ENTRIES, before + 1));
    }

    public void read() {
        unread.set(0);
    }

    /// `response`, with the mark if this follower is unread.
    public Message mark(Message response, long nowNanos) {
        boolean isUnread = unread.get() == UNREAD_ENTRIES && nowNanos - sinceNanos >= UNREAD_NANOS;
        return isUnread && response instanceof AppendEntriesResponse stored
                ? stored.toBuilder().setUnknownFields(MARK).build()
                : response;
    }

    /// Whether `response` comes from a follower that is unread.
    public static boolean isUnread(@Nullable Object response) {
        return response instanceof Message message && message.getUnknownFields().hasField(FIELD);
    }
}
