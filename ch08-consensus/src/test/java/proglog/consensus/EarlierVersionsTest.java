package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.ProducerSequence;
import proglog.Unzipped;

/// Nodes with files of earlier versions.
@Tag("seconds")
final class EarlierVersionsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// Of 81fc90d: a single node with a vote, a snapshot of 20 records, and 10 more records.
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COURSE") // it came later
    void opensVersion1(TestedEngine engine, @TempDir Path folder) throws Exception {
        open(engine, folder, "version-1-%s.zip", log -> requireWhole(log, 30));
    }

    /// Of 9ac89fc7, as a kill leaves it: a single node with a snapshot of 340 records and one
    /// position, 10 more records and another position, and zeros ahead of its log.
    @ParameterizedTest
    @EnumSource(names = {"JRAFT", "COURSE"})
    void opensANodeThatWasKilled(TestedEngine engine, @TempDir Path folder) throws Exception {
        open(
                engine,
                folder,
                "killed-9ac89fc7-%s.zip",
                log -> {
                    requireWhole(log, 350);
                    assertThat(log.positions().all(Deadline.after(PATIENCE)))
                            .isEqualTo(Map.of("early", 100L, "late", 345L));
                });
    }

    private static void open(
            TestedEngine engine, Path folder, String archive, Consumer<ReplicatedLog> check)
            throws Exception {
        String name = archive.replace("%s", engine.name().toLowerCase(Locale.ROOT));
        Path data = Unzipped.into(folder.resolve("data"), EarlierVersionsTest.class, name);
        ClusterNode self = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2"); // not called
        ConsensusConfig config =
                ConsensusConfig.of(self, data)
                        .withFounders(List.of(self))
                        .withElectionTimeout(Duration.ofMillis(300))
                        .withFiles(4096, 1 << 28);
        try (PeerNetwork network = TestCertificates.make(folder.resolve("certs")).network("ours");
                ReplicatedLog log =
                        ReplicatedLog.join(
                                engine.engine(config, network),
                                network,
                                ReplicatedLogConfig.of(self, data).withPatience(PATIENCE))) {
            network.start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));

            check.accept(log);
        }
    }

    private static void requireWhole(ReplicatedLog log, int records) {
        assertThat(append(log, records - 1))
                .as("sent again")
                .isEqualTo(new OffsetRange(records - 1, records));
        assertThat(append(log, records)).isEqualTo(new OffsetRange(records, records + 1));
        for (int i = 0; i <= records; i++) {
            assertThat(log.read(i).value()).isEqualTo(value(i));
        }
    }

    private static OffsetRange append(ReplicatedLog log, int number) {
        return log.append(
                new Batch(List.of(value(number)), new ProducerSequence(7, number + 1)),
                Deadline.after(PATIENCE));
    }

    private static Bytes value(int number) {
        return Bytes.utf8("record " + number + " ".repeat(number * 10));
    }
}
