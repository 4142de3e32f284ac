package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/// The node's jars and flags, which are resources of the kit, as files in the user's cache.
/// Immutable.
///
/// The resource `files` has the checksum and the name of each, in the order in which `./proglog
/// dev` passes them to Java. The `directory` is named after that list. Each file appears by one
/// rename, so builds that run side by side see all of it or nothing.
record NodeJars(Path directory, List<String> names) {

    private static final Duration UNUSED = Duration.ofDays(30);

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
        try {
            Files.move(fresh, own);
        } catch (FileSystemException exists) {
            Files.delete(fresh);
        }
        if (Files.isSymbolicLink(own) || !Files.getOwner(own).equals(user)) {
            throw new IOException(
                    own + " belongs to another user; set XDG_CACHE_HOME to a directory of yours");
        }
        return own;
    }

    /// Writes each file that is missing or corrupt.
    static NodeJars unpack(Path cache) throws IOException {
        byte[] list;
        try (InputStream in = resource("files")) {
            list = in.readAllBytes();
        }
        Path directory = cache.resolve(UUID.nameUUIDFromBytes(list).toString());
        Files.setLastModifiedTime(Files.createDirectories(directory), FileTime.from(Instant.now()));
        List<String> names = new ArrayList<>();
        for (String line : new String(list, UTF_8).lines().toList()) {
            String[] words = line.split(" ", 2);
            names.add(words[1]);
            restore(directory.resolve(words[1]), Long.parseLong(words[0]));
        }
        deleteUnused(cache);
        return new NodeJars(directory, names);
    }

    private static void restore(Path file, long checksum) throws IOException {
        if (has(file, checksum)) {
            return;
        }
        Path draft = Files.createTempFile(file.resolveSibling(""), "draft-", "");
        try (InputStream in = resource(file.getFileName().toString())) {
            Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            if (!has(file, checksum)) { // or else another build was faster, and has it open
                throw failure;
            }
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static boolean has(Path file, long checksum) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue() == checksum;
        } catch (NoSuchFileException missing) {
            return false;
        }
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

    /// Runs the [Host] with all its files in `data`. Relative names keep the line short for
    /// Windows.
    ProcessBuilder host(Path java, Path data) throws IOException {
        List<String> command = new ArrayList<>(List.of(java.toString()));
        names.stream().filter(name -> !isJar(name)).forEach(name -> command.add("@" + name));
        command.add("-Djava.io.tmpdir=" + Files.createDirectories(data.resolve("tmp")));
        // The child runs only the kit's own jars, and verifying them takes an eighth of its start.
        command.add("-XX:-BytecodeVerificationRemote");
        command.add("-Dstderr.encoding=UTF-8");
        String classPath =
                names.stream().filter(NodeJars::isJar).collect(joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, "proglog.kafkatest.Host", data.toString()));
        return new ProcessBuilder(command).directory(directory.toFile());
    }

    private static boolean isJar(String name) {
        return name.endsWith(".jar");
    }
}
