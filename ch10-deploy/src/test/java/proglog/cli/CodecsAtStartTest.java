package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Background;
import proglog.FreePorts;
import proglog.JavaCommand;
import proglog.grpc.Parts;

/// A process loads a native library only once, so each case has its own.
@Tag("long")
final class CodecsAtStartTest {

    private final Parts parts = new Parts();
    @TempDir private Path scratch;

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void servesEveryCodecWithoutATemporaryDirectory() throws Exception {
        int port = FreePorts.any();
        Process node = start("-Djava.io.tmpdir=" + unwritable(), "dev", "--port=" + port);
        Background.until(() -> said().contains("is ready") || !node.isAlive());
        assertThat(node.isAlive()).as(said()).isTrue();

        List<Long> offsets = new ArrayList<>();
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            Map<String, Object> settings =
                    Map.of("bootstrap.servers", "localhost:" + port, "compression.type", codec);
            try (var producer =
                    new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                offsets.add(producer.send(new ProducerRecord<>("clicks", codec)).get().offset());
            }
        }

        assertThat(offsets).containsExactly(0L, 1L, 2L, 3L);
        try (Stream<Path> files = Files.list(scratch.resolve("data"))) {
            assertThat(files).noneMatch(file -> file.toString().contains("codecs"));
        }
    }

    @ParameterizedTest
    @CsvSource({"dev, --port=0", "serve, --kafka-port=9092"})
    void doesNotStartWithoutALibrary(String command, String option) throws Exception {
        Process node = start("-DZstdNativePath=" + unwritable(), command, option);

        assertThat(node.waitFor(1, TimeUnit.MINUTES)).as(said()).isTrue();
        assertThat(node.exitValue()).as(said()).isEqualTo(1);
        assertThat(said())
                .contains("proglog: the native library of the codec zstd does not load")
                .doesNotContain("is ready");
    }

    @Test
    void onlyWarnsOnANodeWithoutAPortForKafka() throws Exception {
        Process node = start("-DZstdNativePath=" + unwritable(), "serve", "--node-name=a");

        assertThat(node.waitFor(1, TimeUnit.MINUTES)).as(said()).isTrue();
        assertThat(said())
                .containsPattern("WARN.* the native library of the codec zstd does not load")
                .contains("model.conf does not exist"); // the start has gone on to its next step
    }

    // Not even root can create a file below a file.
    private Path unwritable() throws IOException {
        return Files.createFile(scratch.resolve("file")).resolve("tmp");
    }

    private Process start(String property, String name, String option) throws IOException {
        String data = "--data-dir=" + scratch.resolve("data");
        List<String> command = new ArrayList<>(JavaCommand.of(Main.class, name, option, data));
        command.add(1, property);
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(scratch.resolve("said").toFile());
        builder.environment().put("PROGLOG_PORT", FreePorts.row(4).getFirst().toString());
        return parts.add(builder.start(), process -> process.destroyForcibly().onExit().join());
    }

    private String said() {
        try {
            return Files.readString(scratch.resolve("said"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
