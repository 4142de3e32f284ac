package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.grpc.LogServer;
import proglog.grpc.LogService;

/// `produce` with the address of one server, of any chapter.
final class SingleServerTest {

    private final InMemoryLog log = new InMemoryLog();
    private final LogServer server;
    private final Path folder;
    private final TestCli cli;

    SingleServerTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.cli = TestCli.in(folder.resolve("cluster"));
        this.server =
                LogServer.builder()
                        .serve(new LogService(log))
                        .start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void readsFilesAndPrintsRanges() throws IOException {
        Path first = Files.writeString(folder.resolve("first"), "a\nb");
        Path second = Files.writeString(folder.resolve("second"), "c\n");

        assertThat(produce("--output", "ranges", first.toString(), second.toString()))
                .isEqualTo(new TestCli.Result(0, "[0, 3)\n", "[0, 3)\n"));
        assertThat(produce("--output=none", second.toString()).printed()).isEmpty();
        assertThat(produce(second.toString()).printed()).isEqualTo("4\n");
        assertThat(log.read(1).value()).isEqualTo(Bytes.utf8("b"));
    }

    @Test
    void suggestsThatALoneMissingFileIsATopic() {
        assertThat(produce("orders").printed())
                .isEqualTo("proglog: no file orders; for a topic, use --topic orders\n");
    }

    @Test
    void sendsNothingWhenAFileIsMissing() throws IOException {
        Path first = Files.writeString(folder.resolve("first"), "a\n");

        assertThat(produce(first.toString(), "missing").printed())
                .isEqualTo("proglog: no file missing\n");
        assertThat(log.offsets().isEmpty()).isTrue();
    }

    private TestCli.Result produce(String... more) {
        String[] words = new String[more.length + 3];
        words[0] = "produce";
        words[1] = "--addr";
        words[2] = "127.0.0.1:" + server.address().getPort();
        System.arraycopy(more, 0, words, 3, more.length);
        return cli.run(words);
    }
}
