package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Unzipped;
import proglog.agent.v1.AgentGrpc;
import proglog.agent.v1.BackupEnds;
import proglog.agent.v1.BackupRequest;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;

/// A backup is checked as it is written, also if the node checks nothing. The files are those that
/// a node of commit 9ac89fc7 sent under load: their store has a hole after the snapshot's entry.
final class CheckedBackupTest {

    private static final String STORE = "00000000000000000001.store";

    private final Path folder;
    private final Path file;
    private final Map<String, byte[]> sent = new TreeMap<>(); // the state comes last
    private final Server node;
    private final ManagedChannel channel;
    private volatile Duration quiet = Duration.ofDays(1); // by the test

    CheckedBackupTest(@TempDir Path root) throws IOException {
        this.folder = Files.createDirectory(root.resolve("backups"));
        this.file = folder.resolve("x.backup");
        Unzipped.into(root, CheckedBackupTest.class, "backup-with-hole-9ac89fc7.zip");
        Path unpacked = Files.createDirectory(root.resolve("files"));
        var _ = BackupCheck.unpack(BackupSource.of(root.resolve("hole.backup")), unpacked);
        try (Stream<Path> files = Files.list(unpacked)) {
            for (Path one : files.toList()) {
                sent.put(String.valueOf(one.getFileName()), Files.readAllBytes(one));
            }
        }
        var here = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        this.node = NettyServerBuilder.forAddress(here).addService(new OldNode()).build().start();
        this.channel =
                Grpc.newChannelBuilder(
                                "127.0.0.1:" + node.getPort(), InsecureChannelCredentials.create())
                        .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        node.shutdownNow();
    }

    @Test
    void aHoleAfterTheSnapshotsEntryDoesNoHarm() throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();

        Backup.write(channel, file);
        Backup.write(channel, stream);

        assertThat(Backup.verify(BackupSource.of(file)))
                .endsWith("can be restored: it has the records [0, 1050)");
        assertThat(file).hasBinaryContent(stream.toByteArray());
    }

    @Test
    void aSignOfProgressComesOnlyWhenItIsDueAndIsNoPartOfTheFile() throws IOException {
        assertThat(parts()).noneMatch(BackupResponse.getDefaultInstance()::equals);

        quiet = Duration.ZERO;

        assertThat(parts()).startsWith(BackupResponse.getDefaultInstance());
        Backup.write(channel, file);
        assertThat(Backup.verify(BackupSource.of(file)))
                .endsWith("can be restored: it has the records [0, 1050)");
    }

    private List<BackupResponse> parts() {
        List<BackupResponse> parts = new ArrayList<>();
        AgentGrpc.newBlockingStub(channel)
                .backup(BackupRequest.getDefaultInstance())
                .forEachRemaining(parts::add);
        return parts;
    }

    @Test
    void aFileNamedGzIsCompressed() throws IOException {
        Path compressed = folder.resolve("x.backup.gz");

        Backup.write(channel, file);
        Backup.write(channel, compressed);

        try (var in = new GZIPInputStream(Files.newInputStream(compressed))) {
            assertThat(file).hasBinaryContent(in.readAllBytes());
        }
    }

    @Test
    void damageFailsTheBackupAndLeavesNothingThatLooksWhole() throws IOException {
        sent.getOrDefault(STORE, new byte[0])[3000] ^= 1;
        ByteArrayOutputStream stream = new ByteArrayOutputStream();

        assertThatThrownBy(() -> Backup.write(channel, file))
                .hasMessageStartingWith("no backup: the node's files are corrupt (" + STORE)
                .hasMessageEndingWith("take the backup from another node");
        assertThatThrownBy(() -> Backup.write(channel, stream)).isInstanceOf(IOException.class);

        assertThat(folder).isEmptyDirectory();
        Files.write(file, stream.toByteArray());
        assertThatThrownBy(() -> Backup.verify(BackupSource.of(file)))
                .hasMessage("%s is damaged or not complete", file);
    }

    @Test
    void namesANodeThatCannotBeReachedAndSaysWhatToDo() throws InterruptedException {
        String address = "127.0.0.1:" + node.getPort();
        assertThat(node.shutdownNow().awaitTermination(1, TimeUnit.MINUTES)).isTrue();

        assertThatThrownBy(() -> Backup.write(channel, file))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("no backup: asked %s, but the connection failed: ", address)
                .hasMessageEndingWith(
                        "; check that the node runs and reaches a majority, or ask another node");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void damageUnderAValidChecksumIsFoundLater() throws IOException {
        sent.getOrDefault(STORE, new byte[0])[3000] ^= 1;
        try (BackupWriter writer = BackupWriter.create(file)) {
            for (Map.Entry<String, byte[]> one : sent.entrySet()) {
                writer.beginFile(one.getKey(), one.getValue().length);
                writer.write(ByteBuffer.wrap(one.getValue()));
            }
            writer.complete(sent.size());
        }

        assertThatThrownBy(() -> Backup.verify(BackupSource.of(file)))
                .hasMessageStartingWith("%s cannot be restored: %s, position ", file, STORE);
    }

    @Test
    void ofTwoBackupsToOneFileTheFirstThatEndsStays() throws IOException {
        try (BackupWriter slow = BackupWriter.create(file)) {
            Backup.write(channel, file);

            assertThatThrownBy(() -> slow.complete(0)).hasMessage("%s: it exists already", file);
        }

        assertThat(Backup.verify(BackupSource.of(file))).contains("can be restored");
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void saysWhatItHasWritten() throws IOException {
        long bytes = sent.values().stream().mapToLong(content -> content.length).sum();
        String content = "%s files, %s bytes".formatted(sent.size(), bytes);
        Path compressed = folder.resolve("x.gz");

        assertThat(Backup.write(channel, new ByteArrayOutputStream()))
                .isEqualTo("wrote the backup: " + content);
        assertThat(Backup.write(channel, compressed))
                .endsWith(content + ", compressed to " + Files.size(compressed));
        assertThat(folder.toFile().list()).containsExactly("x.gz");
    }

    @Test
    void checksTheSnapshotOfEachNamedLog() throws IOException {
        BackupContents contents = new BackupContents();

        read(contents, "");
        read(contents, "log.0000000000000001.");
        assertThat(contents.finish())
                .isEqualTo("1 partition and the default log's records [0, 1050)");
        read(contents, "log.0000000000000002.");
        assertThat(contents.finish()).startsWith("2 partitions and");
        assertThatThrownBy(() -> read(contents, "log.0000000000000001."))
                .hasMessageEndingWith("expected one snapshot of a log, found two");
    }

    private void read(BackupContents contents, String prefix) throws IOException {
        for (Map.Entry<String, byte[]> one : sent.entrySet()) {
            byte[] bytes = one.getValue();
            contents.read(prefix + one.getKey(), bytes.length, new ByteArrayInputStream(bytes));
        }
    }

    private final class OldNode extends AgentGrpc.AgentImplBase {

        @Override
        public void backup(BackupRequest request, StreamObserver<BackupResponse> parts) {
            var paced =
                    FlowControlledResponses.of((ServerCallStreamObserver<BackupResponse>) parts);
            Thread.ofVirtual()
                    .start(() -> {
                        new BackupSender(paced, quiet).showProgress();
                        sendFiles(parts);
                    });
        }

        private void sendFiles(StreamObserver<BackupResponse> parts) {
            sent.forEach((name, bytes) -> {
                var begins = FileBegins.newBuilder().setName(name).setSize(bytes.length);
                parts.onNext(BackupResponse.newBuilder().setFile(begins).build());
                ByteString content = ByteString.copyFrom(bytes);
                parts.onNext(BackupResponse.newBuilder().setContent(content).build());
            });
            var ends = BackupEnds.newBuilder().setFiles(sent.size());
            parts.onNext(BackupResponse.newBuilder().setEnd(ends).build());
            parts.onCompleted();
        }
    }
}
