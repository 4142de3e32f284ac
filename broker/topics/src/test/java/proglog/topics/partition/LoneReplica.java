package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import proglog.Batch;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedLogConfig;
import proglog.consensus.jraft.JRaftGroups;
import proglog.loadbalance.Message;
import proglog.observability.Telemetry;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;
import proglog.storage.ExpiryClock;
import proglog.storage.SealedStore;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.v1.PartitionEntry;

/// The only replica of a partition, on the real engine, whose clock and cleaner a test drives.
public record LoneReplica(
        Path directory, ReplicaState state, ReplicatedLog log, Cleaner cleaner, PeerNetwork group)
        implements AutoCloseable {

    /// A network for such replicas, which the caller closes.
    public static PeerNetwork network(Path certificates) throws IOException {
        assertThat(CertsCommand.commandLine().execute("--dir", certificates.toString())).isZero();
        try (MutualTls tls = MutualTls.open(TlsFiles.in(certificates, "peer"))) {
            PeerNetwork network = PeerNetwork.open(tls, "test");
            network.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return network;
        }
    }

    /// A partition that is cleaned whenever it can be, unless the `settings`, names and values in
    /// turn, say otherwise.
    public static PartitionEntry.Builder compacted(String... settings) {
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder()
                        .putSettings("cleanup.policy", "compact,delete")
                        .putSettings("segment.ms", "0")
                        .putSettings("min.cleanable.dirty.ratio", "0");
        for (int i = 0; i < settings.length; i += 2) {
            partition.putSettings(settings[i], settings[i + 1]);
        }
        return partition;
    }

    public static LoneReplica open(
            PeerNetwork network, Path directory, PartitionEntry settings, InstantSource clock)
            throws IOException {
        String address = "127.0.0.1:" + network.address().getPort();
        ClusterNode self = new ClusterNode("a", address, address);
        CleanupPolicy policy = CleanupPolicy.of(settings, 1 << 20);
        ConsensusConfig config =
                policy.applyTo(ConsensusConfig.of(self, directory).withFounders(List.of(self)));
        ReplicaState state = new ReplicaState(settings, new DiskAdmission());
        state.configure(policy, AgeClock.RUNNING, Long.MAX_VALUE);
        PeerNetwork group = network.group("lone");
        ReplicatedLog log =
                ReplicatedLog.join(
                        state.around(new JRaftGroups(config).engine(config, group)),
                        group,
                        ReplicatedLogConfig.of(self, directory).withClock(clock));
        var _ = log.consensus().awaitLeader(Duration.ofSeconds(30));
        ExpiryClock ages = clock instanceof ExpiryClock own ? own : clock::instant;
        return new LoneReplica(
                directory, state, log, new Cleaner("lone", state, directory, ages, 64), group);
    }

    public static Deadline deadline() {
        return Deadline.after(Duration.ofSeconds(30));
    }

    public long append(List<Message> messages) {
        return log.append(Batch.of(messages.stream().map(Message::toEnvelope).toList()), deadline())
                .first();
    }

    long appendAsKafka(List<Message> messages, Compression codec) {
        SimpleRecord[] records =
                messages.stream()
                        .map(one ->
                                new SimpleRecord(
                                        1,
                                        one.key().orElseThrow().toByteArray(),
                                        one.value().isNull() ? null : one.value().toByteArray()))
                        .toArray(SimpleRecord[]::new);
        return log.append(
                        KafkaBatch.validate(
                                        MemoryRecords.withRecords(codec, records).buffer(),
                                        KafkaBatch.MAX_WEIGHT)
                                .toBatch(),
                        deadline())
                .first();
    }

    public Partition partition() {
        return partition(compacted().build());
    }

    Partition partition(PartitionEntry settings) {
        return new Partition(log, state, () -> new TopicSettings(settings), Telemetry.off());
    }

    /// Takes the step that follows the cleaner's wait for a snapshot.
    public boolean clean(Runnable pace) throws IOException {
        if (state.cleaning().snapshotOffset() < log.offsets().next()) {
            snapshot();
        }
        return cleaner.step(pace);
    }

    // The engine counts an entry as applied only after it has acknowledged the entry.
    public void snapshot() {
        log.consensus().barrier().join();
        log.consensus().snapshot().join();
    }

    public boolean clean() throws IOException {
        return clean(() -> {});
    }

    /// Waits for `condition`, and proposes the entries that the engine needs to free the disk.
    public void await(BooleanSupplier condition) {
        assertThat(
                        deadline()
                                .poll(
                                        Duration.ofMillis(20),
                                        () -> {
                                            if (state.cleaning().needsEntry()) {
                                                state.cleaning().proposeEntry();
                                            }
                                            return condition.getAsBoolean();
                                        }))
                .isTrue();
    }

    public NavigableMap<Long, Message> records() throws InterruptedException {
        NavigableMap<Long, Message> all = new TreeMap<>();
        try (LogCursor cursor = log.follow(log.offsets().first())) {
            while (cursor.isReady()) {
                LogRecord record = cursor.next();
                assertThat(all.ceilingKey(record.offset())).as("offsets ascend").isNull();
                all.put(record.offset(), Message.ofEnvelope(record.value()));
            }
        }
        return all;
    }

    /// A cursor from the offset 0 on, which takes the outcomes from `transactions`. Nothing wakes
    /// it.
    public LogCursor followCommitted(PartitionTransactions transactions) {
        return new CommittedCursor(
                new UncommittedLog(log, partition()), transactions, _ -> () -> {}, 0);
    }

    public Path compactedFile() {
        return directory.resolve("log").resolve(SealedStore.NAME);
    }

    @Override
    public void close() {
        cleaner.close();
        group.close();
        log.close();
    }
}
