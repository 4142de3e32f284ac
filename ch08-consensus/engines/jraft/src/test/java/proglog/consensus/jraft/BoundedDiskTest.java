package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.LeaderCalls;
import proglog.consensus.PeerNetwork;
import proglog.consensus.StateMachine;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;

/// A node's files stay within `retainBytes`, with the default sizes of segments and snapshots.
@Tag("cluster")
final class BoundedDiskTest {

    private static final long MIB = 1024 * 1024;
    private static final String PADDING = " ".repeat(100_000);

    private final AtomicLong retainBytes = new AtomicLong(Long.MAX_VALUE); // from the next start on
    private final List<Path> mounted = new ArrayList<>();
    private final TestCluster cluster;
    private int texts;

    BoundedDiskTest(@TempDir Path folder) {
        this.cluster =
                TestCluster.in(
                        folder,
                        BoundedDiskTest::engine,
                        config ->
                                config.withFiles(64 * MIB, 1024 * MIB)
                                        .withRetention(retainBytes.get(), config.retainAge()));
    }

    @AfterEach
    void close() {
        cluster.close();
        mounted.forEach(point -> run("umount", "-l", point.toString()));
    }

    @Test
    @Tag("long")
    void anIdleLogIsWithinItsLimitAndCanBeSentToANewNode() {
        retainBytes.set(MIB);
        cluster.found("a");

        append(40);

        Background.until(() -> storedBytes("a") < MIB + MIB / 4);
        assertThat(storedBytes("a")).isGreaterThanOrEqualTo(MIB);
        TestNode b = cluster.start("b");
        cluster.addVoter(b.node());
        assertThat(cluster.agreeOn("text 39")).hasSize(40);
        assertThat(b.machine().restored()).isEqualTo(1);
    }

    @Test
    void aNewLimitShrinksALogThatNobodyAppendsTo() {
        cluster.found("a");
        append(40);
        TestNode.get(cluster.leader().consensus().snapshot());

        retainBytes.set(MIB);
        cluster.restart("a");

        awaitLimit("a");
        assertThat(cluster.restart("a").machine().applied()).hasSize(40);
    }

    @Test
    void aRunningNodeTakesANewLimitWithItsSegmentSizeAndThenNone() {
        cluster.found("a");
        append(40);
        Consensus<?> running = cluster.leader().consensus();
        long term = running.leadership().term();
        ConsensusConfig unlimited = ConsensusConfig.of(cluster.leader().node(), Path.of(""));

        JRaftGroups.changeRetention(running, unlimited.withRetention(MIB, unlimited.retainAge()));

        awaitLimit("a");
        append(20);
        Background.until(() -> storedBytes("a") < MIB + MIB / 4);
        CommandLog log = running.commands().orElseThrow();
        assertThat(log.segments()).hasSizeGreaterThan(2).allMatch(one -> one.bytes() < MIB / 4);

        JRaftGroups.changeRetention(running, unlimited);

        append(30);
        assertThat(log.segments()).anyMatch(one -> one.bytes() > MIB);
        assertThat(running.leadership().term()).isEqualTo(term);
    }

    @Test
    @Tag("external")
    void aLimitFreesTheFullDisksOfAWholeCluster() throws IOException {
        List<String> names = List.of("a", "b", "c");
        for (String name : names) {
            mount(name);
        }
        cluster.found("a", "b", "c");
        append(50);
        cluster.agreeOn("text 49");
        cluster.close();
        names.forEach(this::fill);

        retainBytes.set(MIB);
        names.forEach(cluster::start);

        names.forEach(this::awaitLimit);
        append(20);
        assertThat(cluster.agreeOn("text 69")).hasSize(70);
    }

    @Test
    @Tag("external")
    void aFollowerWithAFullDiskStopsNoRetention() throws IOException {
        retainBytes.set(MIB);
        mount("c");
        cluster.found("a", "b", "c");
        cluster.transferLeadership(cluster.node("a"));
        append(1);
        cluster.agreeOn("text 0"); // c has stored its vote, and has reserved a block for the next
        fill("c");

        append(99);

        Background.until(() -> storedBytes("a") < 2 * MIB && storedBytes("b") < 2 * MIB);
        Files.delete(cluster.directory("c").resolve("filling"));
        assertThat(cluster.agreeOn("text 99")).hasSize(100);
    }

    // A segment that was written without a limit has a good mebibyte.
    private void awaitLimit(String name) {
        Background.until(() -> storedBytes(name) < 2 * MIB + MIB / 4);
        assertThat(storedBytes(name)).isGreaterThanOrEqualTo(MIB);
    }

    private void append(int count) {
        for (int i = 0; i < count; i++) {
            String text = "text " + texts++;
            do { // an election may fail it
                TestNode leader = cluster.leader();
                var _ = leader.propose(text + PADDING).handle((_, failure) -> failure).join();
            } while (!isApplied(text));
        }
    }

    private boolean isApplied(String text) {
        LeaderCalls.repeat(() -> cluster.leader().consensus().barrier());
        return cluster.leader().machine().applied().contains(text);
    }

    /// The size of a node's segments, also of those that only a snapshot has.
    private long storedBytes(String name) {
        try (Stream<Path> files = Files.walk(cluster.directory(name))) {
            Map<Object, Long> sizes = new HashMap<>();
            for (Path file : files.filter(one -> one.toString().endsWith(".store")).toList()) {
                var facts = Files.readAttributes(file, BasicFileAttributes.class);
                sizes.put(
                        Objects.requireNonNullElse(facts.fileKey(), file.getFileName()),
                        facts.size());
            }
            return sizes.values().stream().mapToLong(Long::longValue).sum();
        } catch (IOException | UncheckedIOException _) { // a file was deleted meanwhile
            return storedBytes(name);
        }
    }

    private void mount(String name) throws IOException {
        Path point = Files.createDirectories(cluster.directory(name));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=12m", "tmpfs", point.toString()),
                "skipped: needs Linux and the user root, to mount a file system");
        mounted.add(point);
    }

    private void fill(String name) {
        run("dd", "if=/dev/zero", "bs=64k", "of=" + cluster.directory(name).resolve("filling"));
    }

    private static boolean run(String... command) {
        try {
            Process process = new ProcessBuilder(command).start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /// An engine whose state machine forgets the padding, so that its snapshots are small.
    private static Engine engine(ConsensusConfig config, PeerNetwork network) {
        Engine engine = JRaftConsensus.engine(config, network);
        return new Engine() {
            @Override
            public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
                return engine.start(new Stripping<>(machine));
            }

            @Override
            public boolean keepsOrder() {
                return true;
            }

            @Override
            public boolean lendsLog() {
                return true;
            }
        };
    }

    private record Stripping<R>(StateMachine<R> machine) implements StateMachine<R> {

        @Override
        public R apply(long index, Bytes command) {
            return machine.apply(index, Bytes.utf8(command.toUtf8().strip()));
        }

        @Override
        public void snapshot(OutputStream target) throws IOException {
            machine.snapshot(target);
        }

        @Override
        public void restore(InputStream source) throws IOException {
            machine.restore(source);
        }
    }
}
