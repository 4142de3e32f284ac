package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The node's jars, which are resources of the kit, as files in the user's cache. Immutable.
///
/// The name of their `directory` is their checksum. It appears by one rename, so builds that run
/// side by side see all of it or nothing.
record NodeJars(Path directory) {

    private static final Duration UNUSED = Duration.ofDays(30);
    private static final List<String> FLAGS = List.of("jvm.flags", "dev.flags");

    /// In the cache of `./proglog`, or among the temporary files if there is no home to write to.
    static NodeJars unpack() throws IOException {
        Path cache = Jdks.here().cache().resolve("kafka-test");
        try {
            if (Files.isWritable(Files.createDirectories(cache))) {
                return unpack(cache);
            }
        } catch (FileSystemException readOnly) {
            // A container's user may have no home.
        }
        return unpack(privateTemporary());
    }

    // Another user must not be able to put jars there.
    private static Path privateTemporary() throws IOException {
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        Path fresh = Files.createTempDirectory(parent, "proglog-jars-");
        var user = Files.getOwner(fresh);
        Path own = parent.resolve("proglog-jars-of-" + user.getName().replaceAll("\\W", "_"));
        publish(fresh, own);
        if (Files.isSymbolicLink(own) || !Files.getOwner(own).equals(user)) {
            throw new IOException(
                    own + " belongs to another user; set XDG_CACHE_HOME to a directory of yours");
        }
        return own;
    }

    static NodeJars unpack(Path cache) throws IOException {
        Path directory = cache.resolve(text("checksum").strip());
        if (!Files.isDirectory(directory)) {
            Path draft = Files.createTempDirectory(cache, "draft-");
            try {
                fill(draft);
                publish(draft, directory);
            } finally {
                NodeDirectory.delete(draft);
            }
            deleteUnused(cache);
        }
        Files.setLastModifiedTime(directory, FileTime.from(Instant.now()));
        return new NodeJars(directory);
    }

    private static void fill(Path draft) throws IOException {
        List<String> all = new ArrayList<>(jars());
        all.addAll(FLAGS);
        for (String name : all) {
            try (InputStream in = resource(name)) {
                Files.copy(in, draft.resolve(name));
            }
        }
    }

    private static List<String> jars() throws IOException {
        return List.of(text("jars").strip().split(",", -1));
    }

    // Another build may have been faster.
    private static void publish(Path draft, Path directory) throws IOException {
        try {
            if (!Files.isDirectory(directory)) {
                Files.move(draft, directory, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException failure) {
            if (!Files.isDirectory(directory)) {
                throw failure;
            }
        }
        NodeDirectory.delete(draft);
    }

    // A directory loses its name first, so that no build finds a part of it.
    private static void deleteUnused(Path cache) {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(cache)) {
            for (Path other : all) {
                if (Files.getLastModifiedTime(other)
                        .toInstant()
                        .plus(UNUSED)
                        .isBefore(Instant.now())) {
                    NodeDirectory.delete(
                            Files.move(other, cache.resolve("old-" + other.getFileName())));
                }
            }
        } catch (IOException busy) {
            // Another build is deleting them.
        }
    }

    private static InputStream resource(String name) throws IOException {
        return Optional.ofNullable(NodeJars.class.getResourceAsStream("node/" + name))
                .orElseThrow(() -> new IOException("the jar of proglog-kafka-test lacks " + name));
    }

    private static String text(String name) throws IOException {
        try (InputStream in = resource(name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /// Runs `proglog dev` with all its files in `data`, until its standard input ends.
    List<String> command(Path java, Path data) throws IOException {
        List<String> command = new ArrayList<>(List.of(java.toString()));
        FLAGS.forEach(name -> command.add("@" + directory.resolve(name)));
        command.add("-Djava.io.tmpdir=" + Files.createDirectory(data.resolve(".tmp")));
        // The child runs only the kit's own jars, and verifying them takes an eighth of its start.
        command.add("-XX:-BytecodeVerificationRemote");
        command.addAll(List.of("-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8"));
        // The chapters' jars come first, and the wildcard keeps the line short for Windows.
        String classPath =
                Stream.concat(
                                jars().stream().filter(name -> name.matches("ch\\d.*")),
                                Stream.of("*"))
                        .map(name -> directory + File.separator + name)
                        .collect(joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, "proglog.cli.Main"));
        command.addAll(List.of("dev", "--attached", "--data-dir=" + data));
        return command;
    }
}
