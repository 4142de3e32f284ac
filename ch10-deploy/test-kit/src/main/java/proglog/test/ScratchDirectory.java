package proglog.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import proglog.loadbalance.Proglog;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// A temporary directory with the certificates of a node for tests. Immutable, but for the files.
record ScratchDirectory(Path path) {

    static ScratchDirectory create() {
        try {
            return new ScratchDirectory(Files.createTempDirectory("proglog-test"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Path certificates() {
        return path.resolve("certs");
    }

    Proglog connect(String target) {
        try (MutualTls tls = MutualTls.openClient(TlsFiles.in(certificates(), "root"))) {
            return Proglog.connect(target, tls);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Deletes the directory. Closing again does nothing.
    void close() {
        if (Files.notExists(path)) {
            return;
        }
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
