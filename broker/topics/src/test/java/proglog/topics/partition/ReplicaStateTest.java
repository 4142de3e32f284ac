package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.BatchView;
import proglog.topics.InstantRaft;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Roster;
import proglog.topics.v1.RosterMember;

/// One replica that commits its proposals when it is told to.
final class ReplicaStateTest {

    private static final PartitionEntry PARTITION = PartitionEntry.getDefaultInstance();
    private static final long MILLIS = 5_000_000_000L;

    private final List<Runnable> commits = new ArrayList<>();
    private final List<BatchView> proposed = new ArrayList<>();
    private ReplicaState state = new ReplicaState(PARTITION, new DiskAdmission());
    private long next;
    private long millis = MILLIS; // of the next append

    // Two records with the timestamp 1000 + sequence.
    private CompletableFuture<OffsetRange> produce(int sequence, boolean isAsSent) {
        SimpleRecord record = new SimpleRecord(1000L + sequence, new byte[1]);
        MemoryRecords sent =
                MemoryRecords.withIdempotentRecords(
                        Compression.gzip().build(), 7, (short) 0, sequence, record, record);
        List<Bytes> values = KafkaBatch.validate(sent.buffer(), 1000).toBatch().values();
        if (!isAsSent) { // as in format 0
            List<Bytes> envelopes = KafkaBatch.unpack(values.getFirst(), 0);
            values = new KafkaHeader(sent.buffer()).stamp().on(envelopes).values();
        }
        ByteBuffer command =
                ByteBuffer.allocate(1000)
                        .put((byte) 1)
                        .putLong(0)
                        .putLong(0)
                        .putLong(millis * 1_000_000)
                        .putInt(values.size());
        values.forEach(value -> command.putInt(value.length()));
        values.forEach(value -> command.put(value.asByteBuffer()));
        return state.admit(1, Bytes.wrap(command.array(), 0, command.position()), this::propose);
    }

    private CompletableFuture<OffsetRange> propose(Bytes command) {
        proposed.add(BatchView.of(command).orElseThrow());
        OffsetRange offsets = new OffsetRange(next, next + proposed.getLast().count());
        next = offsets.next();
        CompletableFuture<OffsetRange> result = new CompletableFuture<>();
        commits.add(() -> {
            state.applied(offsets.next(), command, offsets);
            result.complete(offsets);
        });
        return result;
    }

    @Test
    void packsAKafkaBatchWithItsCountAndItsTime() {
        var _ = produce(0, true);

        BatchView batch = proposed.getFirst();
        assertThat(batch.isPacked()).isTrue();
        assertThat(batch.count()).isEqualTo(2);
        assertThat(batch.timeMillis()).isEqualTo(MILLIS);
        assertThat(state.unpack(batch.first(), 0)).hasSize(2);
    }

    @Test
    void anAppendExpiresProducersOnlyUpToTheTimeThatIsReached() {
        state.configure(state.policy(), AgeClock.RUNNING, MILLIS);
        var _ = produce(0, true);
        millis += Duration.ofDays(8).toMillis();
        var _ = produce(2, true);
        commits.forEach(Runnable::run);
        commits.clear();
        assertThat(produce(0, true)).isCompletedWithValue(new OffsetRange(0, 2));

        state.configure(state.policy(), AgeClock.RUNNING, millis);
        var _ = produce(4, true);
        commits.forEach(Runnable::run);

        assertThatThrownBy(() -> produce(0, true))
                .hasMessage(ProducerRejection.GAP.exception().getMessage());
    }

    @Test
    void recognisesARetryAcrossTheChangeOfFormat() {
        var _ = produce(0, false);
        CompletableFuture<OffsetRange> retry = produce(0, true);
        commits.forEach(Runnable::run);

        assertThat(retry).isCompletedWithValue(new OffsetRange(0, 2));
        assertThat(proposed).hasSize(1);
    }

    @Test
    void aSnapshotKeepsTheMembersThatSeveralChangesHaveLeft() throws IOException {
        assertThat(state.snapshot().get(CommandKind.ROSTERS)).as("for earlier versions").isEmpty();
        var roster = Roster.newBuilder().setName("billing");
        var ann = RosterMember.newBuilder().setId("ann");
        var bob = RosterMember.newBuilder().setId("bob");
        for (var change :
                List.of(
                        roster.clone().setEpoch(2).addMembers(ann).addMembers(bob),
                        roster.clone().setEpoch(3).addRemoved("bob"))) {
            state.apply(9, CommandKind.command(CommandKind.ROSTERS, change.build().toByteArray()));
        }
        Map<Byte, byte[]> snapshot = state.snapshot();
        long bytes =
                new GroupStore(new InstantRaft(_ -> {}).consensus(), state.groups(), Instant::now)
                        .bytes();

        state = new ReplicaState(PARTITION, new DiskAdmission());
        state.restore(snapshot);

        GroupStore restored =
                new GroupStore(new InstantRaft(_ -> {}).consensus(), state.groups(), Instant::now);
        assertThat(restored.roster("billing")).contains(roster.setEpoch(3).addMembers(ann).build());
        assertThat(restored.bytes()).isPositive().isEqualTo(bytes);
    }

    @Test
    void aSnapshotKeepsProducersTimesAndGroups() throws IOException {
        var _ = produce(0, true);
        commits.forEach(Runnable::run);
        state.apply(
                9,
                CommandKind.command(
                        CommandKind.GROUPS,
                        Group.newBuilder().setName("billing").build().toByteArray()));
        Map<Byte, byte[]> snapshot = state.snapshot();

        state = new ReplicaState(PARTITION, new DiskAdmission());
        state.restore(snapshot);

        assertThat(state.groups().snapshot()).asString(StandardCharsets.UTF_8).contains("billing");
        assertThat(state.times().from(1000)).containsExactly(new OffsetRange(0, 2));
        assertThat(state.times().from(1001)).isEmpty();
        assertThat(produce(0, true)).isCompletedWithValue(new OffsetRange(0, 2));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> produce(4, true).join())
                .satisfies(gap ->
                        assertThat(ProducerRejection.of(gap)).contains(ProducerRejection.GAP));
    }
}
