package proglog.kafka.fetch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.requests.FetchMetadata;
import proglog.Deadline;
import proglog.kafka.protocol.RequestedTopic;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.catalogue.PartitionNames;

/// The partitions that a consumer fetches, and which of them are *due*: they may have news for it.
/// A fetch visits only those, so an idle partition costs it nothing.
///
/// A session with an id lasts for many requests, as in KIP-227. One without an id lasts for a
/// single request. Only the connection's thread uses a session, but any thread may close it.
final class FetchSession implements AutoCloseable {

    // No watcher reports a trim or a revoked permission, so idle partitions are visited this often.
    private static final Duration REVIEW = Duration.ofSeconds(5);

    private final Runnable wake;
    private final Room room;
    private final boolean hasIds;
    private final Queue<SessionPartition> due = new ConcurrentLinkedQueue<>();
    private final Map<Key, SessionPartition> partitions = new HashMap<>();
    private final List<SessionPartition> repeated = new ArrayList<>(); // guarded by this, as above
    private int reserved; // of the room; guarded by this
    private boolean isClosed; // guarded by this
    private int id = FetchMetadata.INVALID_SESSION_ID;
    private int epoch = FetchMetadata.INITIAL_EPOCH;
    private long turns;
    private Deadline review = Deadline.after(REVIEW);

    private record Key(RequestedTopic topic, int partition) {}

    /// The partitions that the sessions of a principal may keep.
    interface Room {

        /// Takes `more` of them if they are left, or returns some if `more` is negative.
        boolean take(int more, Claim claim);
    }

    /// A session without an id, with the partitions of the full request `request`.
    ///
    /// @param wake runs when a partition becomes due, and must not block
    FetchSession(FetchRequestData request, short version, Runnable wake, Room room) {
        this.wake = wake;
        this.room = room;
        this.hasIds = RequestedTopic.hasIds(version);
        for (FetchTopic topic : request.topics()) {
            var requested = RequestedTopic.of(topic.topic(), topic.topicId(), version);
            for (FetchPartition one : topic.partitions()) {
                SessionPartition added = newPartition(requested, one);
                if (partitions.putIfAbsent(new Key(requested, one.partition()), added) != null) {
                    repeated.add(added);
                }
            }
        }
    }

    private SessionPartition newPartition(RequestedTopic topic, FetchPartition wanted) {
        var partition = new SessionPartition(topic, due::add, wake);
        partition.ask(wanted);
        moveToEnd(partition);
        return partition;
    }

    /// Gives the session `newId`, unless it cannot be kept. Returns whether it has the id.
    synchronized boolean keepAs(int newId) {
        if (repeated.isEmpty()
                && partitions.keySet().stream().allMatch(key -> isKeepable(key.topic()))
                && reserve()) {
            id = newId;
            epoch = FetchMetadata.nextEpoch(epoch);
        }
        return isKept();
    }

    // Any other name may be too long for the room of a partition.
    private static boolean isKeepable(RequestedTopic topic) {
        return topic.id().isPresent() || PartitionNames.isTopic(topic.name());
    }

    /// Applies an incremental request. Returns false if the session cannot be kept any longer.
    synchronized boolean update(FetchRequestData request, short version) {
        for (FetchTopic topic : request.topics()) {
            var requested = RequestedTopic.of(topic.topic(), topic.topicId(), version);
            if (!isKeepable(requested)) {
                return false;
            }
            for (FetchPartition one : topic.partitions()) {
                partitions
                        .computeIfAbsent(
                                new Key(requested, one.partition()),
                                key -> newPartition(key.topic(), one))
                        .ask(one);
            }
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            var forgotten = RequestedTopic.of(topic.topic(), topic.topicId(), version);
            for (int index : topic.partitions()) {
                Optional.ofNullable(partitions.remove(new Key(forgotten, index)))
                        .ifPresent(SessionPartition::close);
            }
        }
        if (review.hasPassed()) {
            review = Deadline.after(REVIEW);
            makeAllDue();
        }
        epoch = FetchMetadata.nextEpoch(epoch);
        return !isClosed && reserve();
    }

    private boolean reserve() {
        int more = partitions.size() - reserved;
        if (more != 0 && !room.take(more, isKept() ? Claim.RUNNING : Claim.NEW)) {
            return false;
        }
        reserved += more;
        return true;
    }

    synchronized void makeAllDue() {
        partitions.values().forEach(SessionPartition::makeDue);
    }

    /// The partitions of this session, as a request would name them.
    synchronized List<FetchTopic> topics() {
        return partitions.keySet().stream()
                .map(key ->
                        new FetchTopic()
                                .setTopic(key.topic().name())
                                .setTopicId(key.topic().id().orElse(Uuid.ZERO_UUID))
                                .setPartitions(
                                        List.of(
                                                new FetchPartition()
                                                        .setPartition(key.partition()))))
                .toList();
    }

    /// Takes the partitions that have become due since the last call.
    List<SessionPartition> takeDue() {
        List<SessionPartition> taken = new ArrayList<>();
        for (SessionPartition next = due.poll(); next != null; next = due.poll()) {
            taken.add(next);
        }
        taken.removeIf(partition -> !partition.take());
        return taken;
    }

    /// Lets all other partitions go first when a response has no room for all.
    void moveToEnd(SessionPartition partition) {
        partition.setTurn(turns++);
    }

    /// Whether its requests name topics by id.
    boolean hasIds() {
        return hasIds;
    }

    boolean isKept() {
        return id != FetchMetadata.INVALID_SESSION_ID;
    }

    /// 0 unless it [#isKept].
    int id() {
        return id;
    }

    /// The epoch that the next request must have.
    int epoch() {
        return epoch;
    }

    synchronized boolean isEmpty() {
        return partitions.isEmpty();
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        partitions.values().forEach(SessionPartition::close);
        repeated.forEach(SessionPartition::close);
        partitions.clear();
        due.clear();
        var _ = reserve(); // which returns the room
    }
}
