package proglog.course.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.course.disk.PowerCut.Names;

/// What the disk keeps and loses.
final class SimulatedDiskTest {

    private static final PowerCut BYTES_LOST = PowerCut.losingBytes(Names.ALL);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Path file = disk.path("/file");

    @Test
    void losesUnsyncedBytesInAPowerCutButNotInAKill() throws IOException {
        Files.writeString(file, "old", CREATE, SYNC);
        Files.writeString(file, "new", APPEND);

        assertThat(texts(disk.copy())).containsEntry("/file", "oldnew");
        assertThat(texts(disk.after(BYTES_LOST))).containsEntry("/file", "old");
        assertThat(texts(disk.copy().after(BYTES_LOST))).containsEntry("/file", "old");
    }

    @Test
    void syncsAFileThroughAnyOfItsChannels() throws IOException {
        Files.writeString(file, "text");
        sync(file);

        assertThat(texts(disk.after(BYTES_LOST))).containsEntry("/file", "text");
    }

    @Test
    void keepsANameOnlyAfterASyncOfItsFolder() throws IOException {
        Path folder = Files.createDirectory(disk.path("/folder"));
        Files.writeString(folder.resolve("file"), "text", CREATE, DSYNC);
        PowerCut cut = PowerCut.losingBytes(Names.NONE);

        assertThat(texts(disk.after(cut))).isEmpty();
        sync(disk.path("/"));
        assertThat(disk.after(cut).path("/folder")).isEmptyDirectory();
        sync(folder);
        assertThat(texts(disk.after(cut))).containsEntry("/folder/file", "text");
    }

    @Test
    void mayKeepALaterNameWithoutAnEarlierOne() throws IOException {
        Files.createFile(disk.path("/earlier"));
        Files.createFile(disk.path("/later"));

        assertThat(texts(disk.after(PowerCut.losingBytes(Names.LAST)))).containsOnlyKeys("/later");
    }

    @Test
    void renamesAtomicallyButDoesNotSyncTheContent() throws IOException {
        Files.writeString(file, "old", CREATE, SYNC);
        sync(disk.path("/"));
        Files.move(Files.writeString(disk.path("/draft"), "new"), file, ATOMIC_MOVE);

        assertThat(texts(disk.after(PowerCut.losingBytes(Names.NONE))))
                .isEqualTo(Map.of("/file", "old"));
        assertThat(texts(disk.after(BYTES_LOST))).isEqualTo(Map.of("/file", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "NOTHING,old",
        "EVERYTHING,oldabcd",
        "PREFIX,oldabc",
        "ZEROS,oldabc_",
        "HOLE,old___d"
    })
    void tearsWritesAcrossTheirBorders(Tear tear, String left) throws IOException {
        Files.writeString(file, "old", CREATE, SYNC);
        Files.writeString(file, "ab", APPEND);
        Files.writeString(file, "cd", APPEND);

        assertThat(texts(disk.after(PowerCut.tearing("/file", tear, 3))))
                .containsEntry("/file", left);
    }

    @Test
    void leavesTheSameGarbageEachTime() throws IOException {
        Files.writeString(file, "abcdefgh");
        PowerCut cut = PowerCut.tearing("/file", Tear.GARBAGE, 2);

        assertThat(texts(disk.after(cut)).get("/file"))
                .startsWith("ab")
                .hasSize(8)
                .doesNotContain("cd", "__");
        assertThat(texts(disk.after(cut))).isEqualTo(texts(disk.after(cut)));
    }

    @Test
    void mayForgetATruncationAndKeepALaterWrite() throws IOException {
        Files.writeString(file, "abcd", CREATE, SYNC);
        Files.writeString(file, "X");

        assertThat(texts(disk.after(PowerCut.tearing("/file", Tear.UNCUT, 0))))
                .containsEntry("/file", "Xbcd");
    }

    @Test
    void dropsTheWritesOfAFailedSyncForGood() throws IOException {
        Files.writeString(file, "lost");
        disk.faults().failSync(1);

        assertThatThrownBy(() -> sync(file)).hasMessage("Input/output error");
        Files.writeString(file, "kept", APPEND, SYNC);

        assertThat(texts(disk)).containsEntry("/file", "lostkept");
        assertThat(texts(disk.after(BYTES_LOST))).containsEntry("/file", "____kept");
    }

    @Test
    void coversNoWriteThatComesDuringASync() throws Exception {
        Files.writeString(file, "before");
        disk.faults().holdSyncs(1);
        FutureTask<Path> syncing = new FutureTask<>(() -> sync(file));
        Thread.ofPlatform().daemon().start(syncing);
        while (!disk.faults().holdsASync() && !syncing.isDone()) {
            LockSupport.parkNanos(100_000);
        }

        Files.writeString(file, "during", APPEND);
        disk.faults().releaseSyncs();
        syncing.get(1, TimeUnit.MINUTES);

        assertThat(texts(disk.after(BYTES_LOST))).containsEntry("/file", "before");
    }

    @Test
    void writesShortWhenItFillsUpAndThenThrows() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap("abcd".getBytes(ISO_8859_1));
        disk.faults().fillUp(1);
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
            assertThat(channel.write(bytes)).isEqualTo(2);
            assertThatThrownBy(() -> channel.write(bytes)).hasMessage("No space left on device");
            disk.faults().makeRoom();
            assertThat(channel.write(bytes)).isEqualTo(2);
        }
        assertThat(texts(disk)).containsEntry("/file", "abcd");
    }

    @Test
    void showsAWatcherTheDiskAfterEachOperation() throws IOException {
        List<String> seen = new ArrayList<>();
        disk.watch(operation -> seen.add(operation + ": " + texts(disk.after(BYTES_LOST))));

        Files.writeString(file, "ab", CREATE, SYNC);
        Files.delete(file);

        assertThat(seen)
                .containsExactly(
                        "creates file: {/file=}",
                        "writes 2 bytes at 0 of file: {/file=}",
                        "syncs file: {/file=ab}",
                        "deletes file: {}");
    }

    @Test
    void saysWhatToUseInPlaceOfWhatItCannotSimulate() throws IOException {
        assertThatThrownBy(file::toFile)
                .hasMessageContainingAll("RandomAccessFile", "use Files and FileChannel");
        try (FileChannel channel = FileChannel.open(Files.createFile(file))) {
            assertThatThrownBy(() -> channel.map(FileChannel.MapMode.READ_ONLY, 0, 0))
                    .hasMessageContaining("a mapped file: use read");
        }
    }

    private static Path sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
        return path;
    }

    /// Each file as text, with `_` for a zero.
    private static Map<String, String> texts(SimulatedDisk disk) {
        Map<String, String> texts = new TreeMap<>();
        disk.contents()
                .forEach((path, bytes) ->
                        texts.put(path, new String(bytes, ISO_8859_1).replace('\0', '_')));
        return texts;
    }
}
