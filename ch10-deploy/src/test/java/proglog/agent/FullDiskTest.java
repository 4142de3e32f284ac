package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.background.BackgroundThread;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.SavePositionRequest;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// What frees room or ends a transaction works on a full disk.
@Tag("cluster")
@Tag("external")
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "small disks are made by Linux")
final class FullDiskTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final long MIB = 1 << 20;

    @TempDir private Path folder;
    private final List<Path> disks = new ArrayList<>();
    private final List<BackgroundThread> producers = new ArrayList<>();
    private TestAgents agents;
    private TestKafka kafka;

    @BeforeEach
    void prepare() {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, NODES);
    }

    @AfterEach
    void stop() throws Exception {
        stopProducers();
        agents.close();
        for (Path disk : disks) {
            ServeProcess.run("umount", "--lazy", disk.toString());
        }
    }

    @Test
    void aDeletionFreesThreeFullNodesWhileProducersKeepTryingAndSoDoesRetentionAfterwards()
            throws Exception {
        start(NODES);
        try (Proglog client = agents.connect("root");
                Admin admin = kafka.admin("root")) {
            client.logs().create("orders");
            commit(admin, 0);
            fill(client, "clicks");

            admin.deleteTopics(List.of("clicks")).all().get();
            awaitAppends(client);
            commit(admin, 1);

            fill(client, "views");
            client.logs().configure("views", Retention.newBuilder().setBytes(MIB).build());
            awaitAppends(client);
            OffsetRange left = client.log("views").offsets();
            assertThat((left.next() - left.first()) * 500_000).isGreaterThanOrEqualTo(MIB);
        }
    }

    @Test
    void aStalledBackupIsGivenUpWhenTheDiskNeedsTheRecordsThatItKeeps() throws Exception {
        start(NODES);
        try (Proglog client = agents.connect("root")) {
            client.logs().create("orders");
            grow(client, "clicks", 30);
            try (StalledBackup backup = new StalledBackup(client)) {
                client.logs().delete("clicks");

                CommitLog views = client.logs().create("views").values().log();
                keepAppending(views, (int) MIB);
                Background.until(() -> views.offsets().next() >= 25);
                stopProducers();

                assertThatThrownBy(() -> backup.finish(folder.resolve("x.backup")))
                        .hasStackTraceContaining("deleted records that it kept for the backup");
            }
        }
    }

    @Test
    @Tag("slow")
    void theReserveFreesNodesThatAnotherProgramHasFilledAndThatWereRestarted() throws Exception {
        start(NODES);
        try (Proglog client = agents.connect("root");
                Admin admin = kafka.admin("root")) {
            client.logs().create("orders");
            commit(admin, 0);
            grow(client, "clicks", 12);
            grow(client, "views", 12);
            restartWithoutAFreeByte();
            keepTrying(client);

            var limit = new ConfigEntry("retention.bytes", String.valueOf(MIB));
            admin.incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(ConfigResource.Type.TOPIC, "views"),
                                    List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            awaitAppends(client);

            restartWithoutAFreeByte();
            keepTrying(client);
            client.logs().delete("clicks");
            awaitAppends(client);
            commit(admin, 1);
        }
    }

    @Test
    void transactionsEndAndGroupsAndRecordsAreDeletedOnNodesThatAnotherProgramHasFilled()
            throws Exception {
        start(NODES);
        var orders = new TopicPartition("orders", 0);
        try (Admin admin = kafka.admin("root");
                Proglog client = agents.connect("root");
                var committing = kafka.producer("root", "transactional.id", "commits");
                var aborting = kafka.producer("root", "transactional.id", "aborts")) {
            admin.createTopics(List.of(TestKafka.topic("orders", 1))).all().get();
            commit(admin, 0);
            for (Proglog log : List.of(client, client.log("orders").values())) {
                var _ =
                        ClusterGrpc.newBlockingStub(log.channel())
                                .savePosition(
                                        SavePositionRequest.newBuilder().setName("job").build());
            }
            for (var producer : List.of(committing, aborting)) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "x".repeat(10_000))).get();
            }
            for (Path disk : disks) {
                takeTheRest(disk);
            }
            Background.until(() -> NODES.stream().allMatch(this::isFull));

            committing.commitTransaction();
            aborting.abortTransaction();
            admin.deleteConsumerGroupOffsets("billing", Set.of(orders)).all().get();
            admin.deleteConsumerGroups(List.of("billing")).all().get();
            client.logs().deletePosition(Optional.of("orders"), "job");
            client.logs().deletePosition(Optional.empty(), "job");
            Background.until(() -> stableOffset(admin, orders) == 4);
            admin.deleteRecords(Map.of(orders, RecordsToDelete.beforeOffset(4))).all().get();

            assertThat(admin.listGroups().all().get()).isEmpty();
            assertThat(NODES).allMatch(this::isFull);
        }
    }

    private static long stableOffset(Admin admin, TopicPartition partition) {
        return admin.listOffsets(
                        Map.of(partition, OffsetSpec.latest()),
                        new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .partitionResult(partition)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .offset();
    }

    // The deletion is far behind the entries for which that node has no room.
    @Test
    @Tag("slow")
    void aFullFollowerLearnsOfADeletionFromTheOtherNodes() throws Exception {
        start(List.of("c"));
        try (Proglog client = agents.connect("root")) {
            client.logs().create("orders");
            grow(client, "clicks", 24);
            takeTheRest(disks.getFirst());
            for (int i = 0; i < 12; i++) {
                client.log().append(Bytes.wrap(new byte[(int) MIB]));
            }
            agents.stop("c");
            agents.launch("c");
            assertThat(agents.isReady("c")).isFalse();

            client.logs().delete("clicks");

            awaitAppends(client);
            agents.awaitAll(client.log().offsets().next());
        }
    }

    private void start(List<String> small) throws Exception {
        for (String node : small) {
            Path disk = Files.createDirectory(folder.resolve("disk-" + node));
            assumeTrue(
                    ServeProcess.run(
                                    "mount",
                                    "-t",
                                    "tmpfs",
                                    "-o",
                                    "size=48m",
                                    "tmpfs",
                                    disk.toString())
                            == 0,
                    "a small disk can be mounted");
            disks.add(disk);
            agents.settings(node).put(Setting.DATA_DIR, disk.resolve("data").toString());
        }
        agents.startThree();
    }

    private void fill(Proglog client, String name) {
        CommitLog log = client.logs().create(name).values().log();
        for (int i = 0; i < 4; i++) {
            keepAppending(log, 500_000);
        }
        Background.until(() -> NODES.stream().anyMatch(this::isFull));
        keepTrying(client);
        Background.until(() -> NODES.stream().allMatch(this::isFull));
    }

    private boolean isFull(String node) {
        return agents.agent(node).log().consensus().obstacle().isPresent();
    }

    private static void grow(Proglog client, String name, int mebibytes) {
        CommitLog log = client.logs().create(name).values().log();
        for (int i = 0; i < mebibytes; i++) {
            log.append(Bytes.wrap(new byte[(int) MIB]));
        }
        TestPartitions.awaitWhole(client, name, 3);
    }

    private void keepTrying(Proglog client) {
        keepAppending(client.log(), 10_000);
        Background.until(() -> {
            try {
                keepAppending(client.log("orders").values().log(), 10_000);
                return true;
            } catch (CommitLogException _) {
                return false;
            }
        });
    }

    private void keepAppending(CommitLog log, int bytes) {
        Batch batch = Batch.of(List.of(Bytes.wrap(new byte[bytes])));
        producers.add(
                BackgroundThread.repeat(
                        "producer",
                        Duration.ofMillis(50),
                        () -> {
                            try {
                                log.append(batch, Deadline.after(Duration.ofSeconds(1)));
                            } catch (CommitLogException _) {
                                // it tries again
                            }
                        }));
    }

    private void stopProducers() {
        producers.forEach(BackgroundThread::close);
        producers.clear();
    }

    private void restartWithoutAFreeByte() throws Exception {
        NODES.forEach(agents::stop);
        for (Path disk : disks) {
            takeTheRest(disk);
        }
        for (String node : NODES) {
            agents.launch(node);
        }
    }

    private static void takeTheRest(Path disk) throws IOException, InterruptedException {
        ServeProcess.run(
                "dd", "if=/dev/zero", "of=" + Files.createTempFile(disk, "filler", ""), "bs=4k");
    }

    private void awaitAppends(Proglog client) {
        Background.until(() -> NODES.stream().noneMatch(this::isFull));
        stopProducers();
        client.log().append(Bytes.utf8("again"));
        client.log("orders").append(Message.of("again"));
        Background.until(() -> NODES.stream().allMatch(agents::isReady));
        Background.until(() ->
                disks.stream()
                        .allMatch(
                                disk -> disk.resolve("data/reserve").toFile().length() == 4 * MIB));
    }

    private static void commit(Admin admin, long offset) throws Exception {
        var position = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(offset));
        admin.alterConsumerGroupOffsets("billing", position).all().get();
    }
}
