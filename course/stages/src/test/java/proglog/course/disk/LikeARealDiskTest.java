package proglog.course.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// While it has power, the simulated disk answers a program as a real one does.
@DisabledOnOs(OS.WINDOWS)
final class LikeARealDiskTest {

    private interface Program {
        void run(Path folder, Answers answers) throws IOException;
    }

    /// What each call returned, or the class of what it threw.
    private record Answers(List<String> all) {

        void of(Callable<Object> call) {
            try {
                Object answer = call.call();
                all.add(answer instanceof Path path ? "path " + path.getFileName() : "" + answer);
            } catch (Exception e) {
                all.add(e.getClass().getName());
            }
        }
    }

    private final Path real;

    LikeARealDiskTest(@TempDir Path real) {
        this.real = real;
    }

    @Test
    void namesFilesAndFolders() throws IOException {
        compare((folder, answers) -> {
            Path file = folder.resolve("a/b/1.log");
            answers.of(() -> Files.createFile(file));
            answers.of(() -> Files.createDirectories(file.getParent()));
            answers.of(() -> Files.createDirectories(file.resolveSibling("c")));
            answers.of(() -> Files.writeString(file, "one\ntwo"));
            answers.of(() -> Files.createFile(file));
            answers.of(() -> Files.write(file, new byte[1], CREATE_NEW));
            answers.of(() -> Files.copy(file, file.resolveSibling("2.log")));
            answers.of(() -> Files.move(file, file.resolveSibling("2.log")));
            answers.of(() -> Files.move(file, file.resolveSibling("2.log"), ATOMIC_MOVE));
            answers.of(() ->
                    List.of(Files.exists(file), Files.notExists(file), Files.deleteIfExists(file)));
            answers.of(() -> Files.size(file));
            answers.of(() -> Files.readAllLines(file.resolveSibling("2.log")));
            answers.of(() -> Files.deleteIfExists(folder.resolve("a")));
            answers.of(() -> Files.deleteIfExists(Files.createTempFile(folder, "x", ".tmp")));
            answers.of(() -> Files.isSameFile(folder, folder.resolve("a/..")));
            try (Stream<Path> walk = Files.walk(folder);
                    DirectoryStream<Path> logs =
                            Files.newDirectoryStream(folder.resolve("a/b"), "*.log")) {
                answers.of(() ->
                        walk.sorted()
                                .map(path ->
                                        folder.relativize(path) + " " + Files.isRegularFile(path))
                                .toList());
                logs.forEach(log -> answers.of(() -> log));
            }
        });
    }

    @Test
    void readsAndWritesStreams() throws IOException {
        compare((folder, answers) -> {
            Path file = folder.resolve("file");
            for (String text : List.of("one", "two")) {
                try (OutputStream out = Files.newOutputStream(file, CREATE, APPEND)) {
                    out.write(text.getBytes(UTF_8));
                }
            }
            try (InputStream in = Files.newInputStream(file);
                    InputStream other = Channels.newInputStream(FileChannel.open(file))) {
                answers.of(() -> List.of(in.skip(2), in.available(), in.read()));
                answers.of(() -> new String(in.readAllBytes(), UTF_8) + in.read());
                answers.of(() -> new String(other.readNBytes(9), UTF_8));
            }
        });
    }

    @Test
    void refusesWhatAChannelWasNotOpenedFor() throws IOException {
        compare((folder, answers) -> {
            Path file = Files.writeString(folder.resolve("file"), "text");
            answers.of(() -> FileChannel.open(file, READ, APPEND));
            answers.of(() -> FileChannel.open(folder, WRITE));
            answers.of(() -> FileChannel.open(folder.resolve("missing"), CREATE));
            try (FileChannel reading = FileChannel.open(file);
                    FileChannel writing = FileChannel.open(file, WRITE)) {
                answers.of(() -> reading.write(ByteBuffer.allocate(1)));
                answers.of(() -> reading.truncate(0));
                answers.of(() -> writing.read(ByteBuffer.allocate(1)));
                answers.of(() -> writing.tryLock().isValid());
                answers.of(writing::tryLock);
                Thread.currentThread().interrupt();
                answers.of(() -> reading.read(ByteBuffer.allocate(1)));
                answers.of(() -> List.of(Thread.interrupted(), reading.isOpen()));
                answers.of(reading::size);
            }
        });
    }

    @Test
    void followsRandomCallsOfAChannel() throws IOException {
        compare((folder, answers) -> {
            Random random = new Random(3);
            try (FileChannel channel =
                    FileChannel.open(folder.resolve("file"), CREATE, READ, WRITE)) {
                for (int i = 0; i < 1000; i++) {
                    byte[] bytes = new byte[2 + random.nextInt(6000)];
                    random.nextBytes(bytes);
                    ByteBuffer buffer = ByteBuffer.wrap(bytes);
                    ByteBuffer[] two = {buffer.slice(0, 1), buffer.slice(1, bytes.length - 1)};
                    int position = random.nextInt(20_000);
                    answers.of(() ->
                            switch (random.nextInt(8)) {
                                case 0 -> channel.write(buffer);
                                case 1 -> channel.write(buffer, position);
                                case 2 -> channel.write(two);
                                case 3 -> channel.read(buffer);
                                case 4 -> channel.read(buffer, position);
                                case 5 -> channel.read(two);
                                case 6 -> channel.truncate(position).size();
                                default -> channel.position(position).size();
                            });
                    answers.of(() -> List.of(channel.position(), Arrays.hashCode(bytes)));
                }
            }
        });
    }

    private void compare(Program program) throws IOException {
        Answers expected = new Answers(new ArrayList<>());
        Answers simulated = new Answers(new ArrayList<>());
        program.run(real, expected);
        program.run(Files.createDirectory(new SimulatedDisk().path("/folder")), simulated);
        assertThat(simulated.all()).isNotEmpty().isEqualTo(expected.all());
    }
}
