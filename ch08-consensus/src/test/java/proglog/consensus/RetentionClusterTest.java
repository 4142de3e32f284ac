package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.Background;
import proglog.Bytes;
import proglog.OffsetRange;

/// Three nodes with retention, which two of the engines offer.
@Tag("cluster")
final class RetentionClusterTest {

    private static final int MIB = 1024 * 1024;
    private static final String SECRET = "Ada Lovelace, 12 St James's Square";
    private static final Bytes BIG = Bytes.wrap(new byte[MIB / 4]);

    @TempDir private Path folder;
    private Optional<LogCluster> started = Optional.empty();

    @AfterEach
    void stop() {
        started.ifPresent(LogCluster::close);
    }

    /// As data protection asks for it: no file has the record any more, on any node.
    @Test
    void anOldRecordGoesFromEveryDiskThoughNothingFollows(@TempDir Path certificates) {
        LogCluster cluster =
                LogCluster.start(
                        folder,
                        TestCertificates.make(certificates),
                        TestedEngine.JRAFT,
                        () -> Instant.now().minus(Duration.ofHours(1)), // the record is an hour old
                        config -> config.withRetention(Long.MAX_VALUE, Duration.ofSeconds(10)),
                        "a",
                        "b",
                        "c");
        started = Optional.of(cluster);
        cluster.append(cluster.leader(), Bytes.utf8(SECRET));
        cluster.awaitAll(1);

        Background.until(
                () -> cluster.nodes().stream().allMatch(node -> node.log().offsets().first() == 1));
        Background.until(() -> !isOnDisk());

        assertThat(cluster.append(cluster.leader(), Bytes.utf8("next")).first()).isEqualTo(1);
        cluster.awaitAll(2);
    }

    private boolean isOnDisk() {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".store")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException _) { // a file has gone meanwhile
            return true;
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ATOMIX")
    @Tag("long")
    void aNodeThatLagsBehindRetentionGetsTheRemainingRecords(
            TestedEngine engine, @TempDir Path certificates) {
        LogCluster cluster =
                LogCluster.start(
                        folder,
                        TestCertificates.make(certificates),
                        engine,
                        InstantSource.system(),
                        config ->
                                config.withElectionTimeout(Duration.ofSeconds(1))
                                        .withFiles(MIB, 2 * MIB)
                                        .withRetention(3 * MIB, config.retainAge()),
                        "a",
                        "b",
                        "c");
        started = Optional.of(cluster);
        cluster.append(cluster.leader(), BIG);
        cluster.awaitAll(1);
        String away = cluster.follower().name();
        cluster.stop(away);
        long next = 1;
        while (cluster.leader().log().offsets().first() < 2) {
            next = cluster.append(cluster.leader(), BIG).next();
        }

        cluster.start(away);
        cluster.join("d");

        cluster.awaitAll(next);
        for (LogNode node : cluster.nodes()) {
            OffsetRange kept = node.log().offsets();
            assertThat(kept.next()).isEqualTo(next);
            assertThat(node.log().read(kept.first()).value()).isEqualTo(BIG);
            assertThat(node.log().read(next - 1).value()).isEqualTo(BIG);
        }
        assertThat(cluster.node("d").log().offsets().first()).isPositive();
    }
}
