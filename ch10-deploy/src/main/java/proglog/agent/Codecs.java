package proglog.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.storage.PortableFiles;

/// Loads the native libraries of Kafka's codecs, so that a node that is ready can serve them all.
/// Gzip is part of Java, and LZ4 falls back on Java code. Thread-safe.
///
/// A library copies itself from its jar into a directory, unless a system property names a copy, as
/// in the image. It has only one attempt in a process, so this class chooses the directory first.
final class Codecs {

    private static final Logger logger = LoggerFactory.getLogger(Codecs.class);

    /// @param loader the class whose initializer loads the library
    /// @param property names the directory for the copy
    private record Library(String codec, String loader, String property) {}

    private static final List<Library> LIBRARIES =
            List.of(
                    new Library("Snappy", "org.xerial.snappy.Snappy", "org.xerial.snappy.tempdir"),
                    new Library("zstd", "com.github.luben.zstd.Zstd", "ZstdTempFolder"));

    private final CompletableFuture<Optional<IOException>> failure;

    private Codecs(CompletableFuture<Optional<IOException>> failure) {
        this.failure = failure;
    }

    /// Begins to load the libraries on another thread.
    static Codecs start(Path data) {
        return new Codecs(
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                load(data);
                                return Optional.empty();
                            } catch (IOException failure) {
                                return Optional.of(failure);
                            }
                        },
                        task -> Thread.ofPlatform().name("codecs").daemon().start(task)));
    }

    /// Waits until the libraries are loaded. The exception says what to do.
    void await() throws IOException {
        Optional<IOException> thrown = failure.join();
        if (thrown.isPresent()) {
            throw thrown.get();
        }
    }

    /// Waits until no thread uses the data directory any more.
    void close() {
        var _ = failure.handle((_, _) -> true).join();
    }

    /// Fails only for a node with a port for Kafka's clients, because a cluster without one has no
    /// compressed batches.
    static void loadFor(AgentConfig config) throws IOException {
        try {
            load(config.data());
        } catch (IOException failure) {
            if (config.kafka().isPresent()) {
                throw failure;
            }
            logger.warn("{}", failure.getMessage());
        }
    }

    // Loads the libraries through java.io.tmpdir, or else through the directory `data`. The
    // exception says what to do.
    private static synchronized void load(Path data) throws IOException {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Optional<Path> directory = forPrograms(temporary).or(() -> forPrograms(data));
        try {
            for (Library library : LIBRARIES) {
                load(library, directory);
            }
        } finally {
            directory.ifPresent(Codecs::delete);
        }
    }

    private static void load(Library library, Optional<Path> directory) throws IOException {
        boolean isOurs = directory.isPresent() && System.getProperty(library.property()) == null;
        if (isOurs) {
            System.setProperty(library.property(), directory.get().toString());
        }
        try {
            var _ = Class.forName(library.loader());
        } catch (ClassNotFoundException | Error failure) { // Snappy has an Error of its own
            String advice =
                    directory.isPresent()
                            ? "run the node on a system that the library supports"
                            : "give java.io.tmpdir (%s) a writable directory that is not mounted noexec"
                                    .formatted(System.getProperty("java.io.tmpdir"));
            throw new IOException(
                    "the native library of the codec %s does not load; %s"
                            .formatted(library.codec(), advice),
                    failure);
        } finally {
            if (isOurs) {
                System.clearProperty(library.property());
            }
        }
    }

    // A new directory in `parent`, unless that is read-only or mounted noexec.
    private static Optional<Path> forPrograms(Path parent) {
        try {
            Path directory = Files.createTempDirectory(parent, ".proglog-codecs-");
            boolean allowsPrograms = false;
            try {
                Path probe = Files.createFile(directory.resolve("probe"));
                allowsPrograms = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            } finally {
                if (!allowsPrograms) {
                    delete(directory);
                }
            }
            return allowsPrograms ? Optional.of(directory) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    // A loaded library needs its file no more, and a killed process would leave it behind.
    private static void delete(Path directory) {
        try {
            for (String name : PortableFiles.names(directory)) {
                Files.delete(directory.resolve(name));
            }
            Files.delete(directory);
        } catch (IOException failure) { // Windows keeps a loaded library; no retry helps
            logger.debug("{} is left behind: {}", directory, failure.toString());
        }
    }
}
