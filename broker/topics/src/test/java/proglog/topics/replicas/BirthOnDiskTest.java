package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.ConfirmedOffsets;
import proglog.OffsetRange;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.loadbalance.Message;
import proglog.topics.CrashingDisk;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.PartitionEdit;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// The birth of a real replica, whose disk loses power or files. The catalogue loses nothing.
@Tag("seconds")
@SuppressWarnings("NullAway.Init") // each test calls `create` first
final class BirthOnDiskTest {

    @AutoClose private static PeerNetwork network;

    @TempDir Path directory;
    private ScriptedNode node;
    private PartitionEntry partition;
    private ReplicaFiles files;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    private void create(Path data) {
        node = new ScriptedNode(network, data);
        PartitionEntry created = node.create(1, "a", "b", "c");
        node.change(created, Assignments::born);
        partition = node.current(created);
        files = ReplicaFiles.of(data, 1);
    }

    private ReplicaEntry assigned() {
        return Assignments.on(node.current(partition), "a").orElseThrow();
    }

    // Starts the node, appends the record at `offset` in `term`, and stops after `then`.
    private void append(long offset, long term, Runnable then) {
        try (ScriptedNode.Running running = node.start(Duration.ZERO)) {
            ScriptedNode.await(() -> !running.reconciler().replicas().isEmpty());
            ReplicatedLog log = running.reconciler().replicas().getFirst().log();
            var _ = log.consensus().awaitLeader(Duration.ofSeconds(30));
            var _ = log.append(Message.of("value").toEnvelope());

            assertThat(ConfirmedOffsets.of(log, LoneReplica.deadline()))
                    .isEqualTo(new OffsetRange(0, offset + 1));
            assertThat(log.consensus().leadership().term()).isEqualTo(term);
            assertThat(assigned().getPhase()).isEqualTo(Phase.PHASE_FOUNDER);
            then.run();
        }
    }

    @Test
    @Tag("external")
    void powerCutsAfterTheClaimAndInEachTermLoseNoTicketVoteOrRecord() throws IOException {
        try (CrashingDisk disk = CrashingDisk.open(directory, true)) {
            create(Files.createDirectory(disk.data()));
            node.context
                    .editor()
                    .claim(
                            PartitionEdit.claim(partition, assigned(), files.newTicket(partition)),
                            false,
                            () -> ReplicaFiles.syncRoot(disk.data()));
            disk.capture();
            disk.revert();

            for (int term = 1; term <= 4; term++) {
                append(term - 1, term, disk::capture);
                disk.revert();
            }
        }
    }

    // The creation syncs the replica's directory and then the log's, and does not sync its last two
    // names. Each value names what a power cut before, between or after these syncs has lost.
    static Stream<String> lostNames() {
        return Stream.of(
                        subsets("vote.room|log/.*", "snapshots", "vote", "vote.old", "log"),
                        subsets("vote.room|log/.*index", "log/LOCK", "log/.*store"),
                        subsets("nothing", "log/.*index", "vote.room"))
                .flatMap(lost -> lost);
    }

    private static Stream<String> subsets(String always, String... names) {
        return Sets.powerSet(ImmutableSet.copyOf(names)).stream()
                .map(lost -> lost.stream().reduce(always, (one, other) -> one + "|" + other));
    }

    @ParameterizedTest
    @MethodSource("lostNames")
    void anInterruptedCreationIsCompletedUnderItsTicket(String missing) throws IOException {
        create(directory);
        long ticket = files.newTicket(partition);
        delete(missing);

        append(0, 1, () -> {});

        assertThat(assigned().getTicket()).isEqualTo(ticket);
    }

    @ParameterizedTest
    @ValueSource(strings = {".*", "log.*", "log/.*", "log/.*store", "ticket.*"})
    void aReplicaThatHasLostFilesIsFencedAndNotBornAgain(String lost) throws IOException {
        create(directory);
        append(0, 1, () -> {});
        delete(lost);

        try (ScriptedNode.Running running = node.start(Duration.ZERO)) {
            ScriptedNode.await(() -> assigned().getPhase() == Phase.PHASE_FENCED);

            assertThat(running.reconciler().replicas()).isEmpty();
        }
    }

    private void delete(String regex) throws IOException {
        List<Path> all;
        try (Stream<Path> found = Files.walk(files.directory())) {
            all = found.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : all) {
            if (files.directory().relativize(file).toString().replace('\\', '/').matches(regex)) {
                Files.delete(file);
            }
        }
    }
}
