package proglog.kafka.faults;

import static proglog.kafka.faults.DrawnFault.DISCONNECT;
import static proglog.kafka.faults.DrawnFault.LOST_ACK;
import static proglog.kafka.faults.DrawnFault.REBALANCE;
import static proglog.kafka.faults.DrawnFault.REDELIVERY;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;
import proglog.kafka.faults.FaultRule.Disconnect;
import proglog.kafka.faults.FaultRule.LoseResponse;
import proglog.kafka.faults.FaultRule.Reject;
import proglog.kafka.faults.Occasion.Option;
import proglog.kafka.faults.Occasion.Progress;
import proglog.kafka.faults.Occasion.Step;
import proglog.kafka.groups.GroupControl;
import proglog.kafka.groups.GroupControl.Rebalancing;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.SentBatches;
import proglog.kafka.protocol.TopicIds;
import proglog.text.VisibleText;
import proglog.topics.MetadataCache;
import proglog.topics.v1.Commit;
import proglog.topics.v1.PartitionEntry;

/// Finds the [Occasion]s in a request. Only progress is one, so an idle client is left alone, and
/// the draws do not depend on how long a test waits. Thread-safe.
final class Occasions {

    private static final int MOST = 100_000; // of each thing that the draws remember

    private static final String TWICE =
            "This producer lacks enable.idempotence=true, so its retry stores the records twice.";
    private static final String AGAIN =
            "The consumer rejoins, and gets all records since the last commit again. A commit may"
                + " throw CommitFailedException, and processing a record twice must do no harm.";
    private static final String REVOKED =
            "The consumers lose their partitions for up to heartbeat.interval.ms, and get the"
                    + " uncommitted records again. A commit may throw"
                    + " RebalanceInProgressException, and the next poll goes on.";

    private final MetadataCache metadata;
    private final TopicIds ids;
    private final GroupControl groups;
    private final Map<Reader, Long> fetched = remembered(); // the latest offset
    private final Map<Reader, Long> fetchedEarlier = remembered(); // before the present test
    private final Map<Reader, Boolean> askedForTheEnd = remembered();
    private final Map<String, Boolean> busyMembers = remembered(); // since their last heartbeat

    private record Reader(String clientId, long partitionId) {}

    private record Position(String topic, int partition, long offset) {}

    Occasions(MetadataCache metadata, TopicIds ids, GroupControl groups) {
        this.metadata = metadata;
        this.ids = ids;
        this.groups = groups;
    }

    static <K, V> Map<K, V> remembered() {
        Cache<K, V> cache = CacheBuilder.newBuilder().maximumSize(MOST).build();
        return cache.asMap();
    }

    /// From now on, the commit of records that were fetched so far is no occasion.
    void beginTest() {
        fetchedEarlier.putAll(fetched);
        busyMembers.clear();
    }

    List<Occasion> in(Request request) {
        String id = request.header().clientId();
        return switch (request.body().orElseThrow().data()) {
            // With acks=0, a producer would lose the records behind the fault, and never know.
            case ProduceRequestData data when data.acks() != 0 ->
                    data.topicData().stream().map(topic -> write(id, topic)).toList();
            case EndTxnRequestData data -> List.of(end(id, data.transactionalId()));
            case FetchRequestData data ->
                    data.topics().stream().flatMap(topic -> fetch(id, topic)).toList();
            case ListOffsetsRequestData data -> {
                data.topics().forEach(topic -> noteEnds(id, topic));
                yield List.of();
            }
            case OffsetCommitRequestData data ->
                    commit(id, data.groupId(), data.memberId(), positions(data), false);
            case TxnOffsetCommitRequestData data ->
                    commit(id, data.groupId(), data.memberId(), positions(data), true);
            case HeartbeatRequestData data ->
                    heartbeat(id, data.groupId(), data.memberId(), Errors.REBALANCE_IN_PROGRESS);
            case ConsumerGroupHeartbeatRequestData data when data.memberEpoch() > 0 ->
                    heartbeat(id, data.groupId(), data.memberId(), Errors.FENCED_MEMBER_EPOCH);
            default -> List.of();
        };
    }

    // With one broker, a closed connection looks to librdkafka like the end of the cluster. An
    // error after the append has the same effect without that.
    private Occasion write(String clientId, ProduceRequestData.TopicProduceData sent) {
        String topic = ids.name(sent.name(), sent.topicId());
        String write = "a write of %s to %s".formatted(quoted(clientId), quoted(topic));
        Option lost =
                new Option(
                        LOST_ACK,
                        new Reject(Errors.REQUEST_TIMED_OUT),
                        write + " was stored, and not acknowledged",
                        isIdempotent(sent) ? "" : TWICE);
        return new Occasion(Step.WRITE, topic, List.of(lost, dropped(write)));
    }

    private static boolean isIdempotent(ProduceRequestData.TopicProduceData sent) {
        return sent.partitionData().stream()
                .anyMatch(one -> SentBatches.idempotent(one.records()).isPresent());
    }

    private static Occasion end(String clientId, String transactionalId) {
        String end = "the end of a transaction of " + quoted(clientId);
        return new Occasion(Step.TRANSACTION, transactionalId, List.of(lost(end), dropped(end)));
    }

    private static Option lost(String request) {
        return new Option(
                LOST_ACK, new LoseResponse(), request + " was stored, and not acknowledged", "");
    }

    private static Option dropped(String request) {
        return new Option(
                DISCONNECT, new Disconnect(), "the connection dropped before " + request, "");
    }

    private Stream<Occasion> fetch(String clientId, FetchRequestData.FetchTopic topic) {
        String name = ids.name(topic.topic(), topic.topicId());
        boolean hasMoved = false;
        for (FetchRequestData.FetchPartition one : topic.partitions()) {
            Long before =
                    reader(clientId, name, one.partition())
                            .map(reader -> note(reader, one.fetchOffset()))
                            .orElse(null);
            hasMoved |= before != null && before < one.fetchOffset();
        }
        if (!hasMoved) {
            return Stream.empty();
        }
        String fetch = "a fetch of %s from %s".formatted(quoted(clientId), quoted(name));
        return Stream.of(new Occasion(Step.FETCH, name, List.of(dropped(fetch))));
    }

    // Returns the offset of the reader's last fetch. One that goes back reads for the present test.
    private @Nullable Long note(Reader reader, long offset) {
        fetchedEarlier.computeIfPresent(reader, (_, earlier) -> Math.min(earlier, offset));
        return fetched.put(reader, offset);
    }

    private void noteEnds(String clientId, ListOffsetsRequestData.ListOffsetsTopic topic) {
        topic.partitions().stream()
                .filter(one -> one.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP)
                .flatMap(one -> reader(clientId, topic.name(), one.partitionIndex()).stream())
                .forEach(reader -> askedForTheEnd.put(reader, true));
    }

    private Optional<Reader> reader(String clientId, String topic, int partition) {
        return metadata.partition(topic, partition).map(one -> new Reader(clientId, one.getId()));
    }

    private Stream<Position> positions(OffsetCommitRequestData request) {
        return request.topics().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(one ->
                                        new Position(
                                                ids.name(topic.name(), topic.topicId()),
                                                one.partitionIndex(),
                                                one.committedOffset())));
    }

    private Stream<Position> positions(TxnOffsetCommitRequestData request) {
        return request.topics().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(one ->
                                        new Position(
                                                ids.name(topic.name(), topic.topicId()),
                                                one.partitionIndex(),
                                                one.committedOffset())));
    }

    // After a rejection, only a member that gives up its partitions reads the records again, and
    // so commits again.
    private List<Occasion> commit(
            String clientId,
            String group,
            String member,
            Stream<Position> positions,
            boolean isInTransaction) {
        Optional<Rebalancing> rebalancing = groups.rebalancing(group, member);
        Map<Long, Commit> stored = groups.commits(group);
        Set<String> members = groups.clientIds(group);
        Position moved =
                positions
                        .filter(one -> isBeyond(one, stored) && isOfThisTest(one, members))
                        .findFirst()
                        .orElse(null);
        if (moved == null || rebalancing.isEmpty() || wouldSkipRecords(group, stored)) {
            return List.of();
        }
        busyMembers.put(member, true);
        String commit =
                "the commit of offset %s in %s-%s by %s"
                        .formatted(
                                moved.offset(),
                                moved.topic(),
                                moved.partition(),
                                member(clientId, group));
        var progress = new Progress(group, () -> !isBeyond(moved, groups.commits(group)));
        List<Option> options = new ArrayList<>();
        options.add(
                new Option(
                                REDELIVERY,
                                new Reject(Errors.UNKNOWN_MEMBER_ID),
                                commit + " was rejected, and that member was removed",
                                AGAIN)
                        .rejecting(progress));
        if (rebalancing.get() == Rebalancing.EAGER && !isInTransaction) {
            options.add(
                    new Option(
                                    REBALANCE,
                                    new Reject(Errors.REBALANCE_IN_PROGRESS),
                                    commit + " was rejected, because the group rebalanced",
                                    REVOKED)
                            .rejecting(progress));
        }
        options.add(lost(commit));
        return List.of(new Occasion(Step.COMMIT, group, options));
    }

    private boolean isBeyond(Position position, Map<Long, Commit> stored) {
        return metadata.partition(position.topic(), position.partition())
                .map(PartitionEntry::getId)
                .map(id -> stored.getOrDefault(id, Commit.getDefaultInstance()))
                .filter(commit -> position.offset() > commit.getOffset())
                .isPresent();
    }

    // A test's records must not come again during the next test.
    private boolean isOfThisTest(Position position, Set<String> clientIds) {
        return clientIds.stream()
                .flatMap(id -> reader(id, position.topic(), position.partition()).stream())
                .allMatch(one -> position.offset() > fetchedEarlier.getOrDefault(one, 0L));
    }

    // With auto.offset.reset=latest, a partition without a commit begins at its end again after a
    // rebalance. That happens to a group in production only on its first day.
    private boolean wouldSkipRecords(String group, Map<Long, Commit> stored) {
        Set<String> members = groups.clientIds(group);
        return askedForTheEnd.keySet().stream()
                .anyMatch(one ->
                        members.contains(one.clientId()) && !stored.containsKey(one.partitionId()));
    }

    private List<Occasion> heartbeat(String clientId, String group, String member, Errors error) {
        if (busyMembers.remove(member) == null || wouldSkipRecords(group, groups.commits(group))) {
            return List.of();
        }
        String what = member(clientId, group) + " had to rejoin in the middle of its work";
        return List.of(
                new Occasion(
                        Step.HEARTBEAT,
                        group,
                        List.of(new Option(REBALANCE, new Reject(error), what, REVOKED))));
    }

    private static String member(String clientId, String group) {
        return "%s in the group %s".formatted(quoted(clientId), quoted(group));
    }

    private static String quoted(String name) {
        return "'" + VisibleText.brief(name) + "'";
    }
}
