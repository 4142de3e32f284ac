package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Unzipped;
import proglog.agent.Backup;
import proglog.agent.BackupSource;
import proglog.cli.TestCli;
import proglog.grpc.cli.Terminal;

/// A backup is read as people keep it: compressed, or through a pipe.
final class KeptBackupTest {

    private final Path folder;
    private final Path data;
    private final TestCli cli;
    private final byte[] backup;

    KeptBackupTest(@TempDir Path folder) throws IOException {
        Unzipped.into(folder, Backup.class, "backup-with-hole-9ac89fc7.zip");
        this.folder = folder;
        this.data = folder.resolve("data");
        this.cli = TestCli.withQuickNodes(folder);
        this.backup = Files.readAllBytes(folder.resolve("hole.backup"));
    }

    @Test
    void verifiesAGzipFile() throws IOException {
        Path file = Files.write(folder.resolve("any-name"), gzip(backup));

        assertThat(cli.run("backup", "--verify", file.toString()).printed())
                .isEqualTo(file + " can be restored: it has the records [0, 1050)\n");
    }

    @Test
    void verifiesStandardInput() {
        assertThat(cli.run(new ByteArrayInputStream(backup), "backup", "--verify", "-").printed())
                .endsWith("standard input can be restored: it has the records [0, 1050)\n");
    }

    @Test
    void restoresGzipMembersThatArriveOneByOne() throws IOException {
        InputStream pipe =
                new SequenceInputStream(
                        new ByteArrayInputStream(gzip(Arrays.copyOf(backup, 3))),
                        new ByteArrayInputStream(
                                gzip(Arrays.copyOfRange(backup, 3, backup.length))));

        assertThat(restore(pipe).printed()).contains("restored the records [0, 1050)");
    }

    @Test
    void aTruncatedOrCorruptStreamLeavesTheDirectoryEmpty() throws IOException {
        for (byte[] whole : new byte[][] {backup, gzip(backup)}) {
            for (int at : new int[] {9, 12, 3000, whole.length / 2, whole.length - 1}) {
                requireRejected(Arrays.copyOf(whole, at));
            }
            for (int at : new int[] {3000, whole.length / 2, whole.length - 1}) {
                byte[] changed = whole.clone();
                changed[at] ^= 1;
                requireRejected(changed);
            }
        }
    }

    private void requireRejected(byte[] stream) {
        TestCli.Result result = restore(new ByteArrayInputStream(stream));

        assertThat(result.printed())
                .endsWith("proglog: standard input is damaged or not complete\n");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void saysHowToReadAnotherFormat() throws IOException {
        byte[] zstd = HexFormat.of().parseHex("28b52ffd0458");
        for (byte[] content : new byte[][] {zstd, gzip(zstd)}) {
            Path file = Files.write(folder.resolve("kept"), content);

            TestCli.Result result = cli.run("backup", "--verify", file.toString());

            assertThat(result.printed()).contains(file + " is not a backup", "pipe it in");
            assertThat(result.exitCode()).isEqualTo(1);
        }
    }

    @Test
    @Tag("seconds")
    @Tag("long")
    void createsALocalClusterOnlyFromACompleteBackup() throws IOException {
        try (cli) {
            InputStream cut = new ByteArrayInputStream(backup, 0, backup.length - 1);
            assertThat(cli.run(cut, "up", "1", "--restore", "-").exitCode()).isEqualTo(1);
            assertThat(cli.directory().plan()).isEmpty();

            InputStream whole = new ByteArrayInputStream(gzip(backup));
            assertThat(cli.run(whole, "up", "1", "--restore", "-").printed())
                    .contains("1 node is up");

            assertThat(cli.run("offsets").printed()).contains("1050");
            assertThat(cli.run("up", "--restore", "-").printed()).contains("down --delete");
        }
    }

    @Test
    void countsItsProgressInTheBytesOfTheFile() throws IOException {
        Path file = Files.write(folder.resolve("x.gz"), gzip(backup));
        AtomicLong read = new AtomicLong();

        Backup.verify(BackupSource.of(file).reportingTo(read::addAndGet));

        assertThat(BackupArgument.progress(read.get(), Files.size(file))).startsWith("100% of ");
    }

    @ParameterizedTest
    @CsvSource({"false, 100% of %s KiB have been read", "true, ): %s KiB have been read"})
    void aNoticeShowsTheProgress(boolean isPiped, String notice) {
        var argument = new BackupArgument(isPiped ? Path.of("-") : folder.resolve("hole.backup"));
        var terminal = new Terminal(new ByteArrayInputStream(backup), new ByteArrayOutputStream());

        Notices.expect(
                notice.replace("%s", String.valueOf(backup.length / 1024)),
                wait -> {
                    BackupArgument.Reader reader =
                            source -> {
                                String result = Backup.verify(source);
                                wait.run();
                                return result;
                            };
                    assertThatNoException().isThrownBy(() -> argument.read(terminal, reader));
                });
    }

    private TestCli.Result restore(InputStream in) {
        return cli.run(
                in, "restore", "--from", "-", "--data-dir", data.toString(), "--node-name", "a");
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }
}
