package proglog.security.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import proglog.Bytes;
import proglog.security.Identity;
import proglog.security.PemFile;
import proglog.storage.AtomicFile;

/// Writes new certificates and keys into a directory: all of them or none. Not thread-safe.
final class CertificateFiles {

    private final Path directory;
    private final List<PlannedFile> planned = new ArrayList<>();

    CertificateFiles(Path directory) {
        this.directory = directory;
    }

    private record PlannedFile(Path path, String permissions, Bytes contents, String purpose) {

        void create() throws IOException {
            try {
                AtomicFile.create(path, permissions, contents);
            } catch (FileSystemException failure) {
                throw cannotWrite(path.toString(), failure);
            }
        }

        int width() {
            return path.toString().length();
        }

        String line(int width) {
            String gap = " ".repeat(width - width());
            return "%s%s %s  %s".formatted(path, gap, permissions, purpose);
        }
    }

    /// Adds the files `<name>.pem` and `<name>-key.pem`.
    CertificateFiles add(String name, String purpose, Identity identity) {
        return add(name, purpose, identity.certificate())
                .add(
                        name + "-key.pem",
                        "its private key",
                        AtomicFile.SECRET,
                        Bytes.utf8(PemFile.textOf(identity.key())));
    }

    /// Adds the file `<name>.pem`.
    CertificateFiles add(String name, String purpose, X509Certificate certificate) {
        return add(
                name + ".pem", purpose, AtomicFile.PUBLIC, Bytes.utf8(PemFile.textOf(certificate)));
    }

    /// Adds a file with these permissions and contents.
    CertificateFiles add(String name, String purpose, String permissions, Bytes contents) {
        planned.add(new PlannedFile(directory.resolve(name), permissions, contents, purpose));
        return this;
    }

    /// Writes the files, and returns a line for each.
    List<String> write() throws IOException {
        refuseToOverwrite();
        List<Path> written = new ArrayList<>();
        boolean complete = false;
        try {
            createDirectory();
            for (PlannedFile each : planned) {
                each.create();
                written.add(each.path());
            }
            complete = true;
        } finally {
            if (!complete) {
                delete(written);
            }
        }
        int width = planned.stream().mapToInt(PlannedFile::width).max().orElse(0);
        return planned.stream().map(each -> each.line(width)).toList();
    }

    private void createDirectory() throws IOException {
        try {
            Files.createDirectories(directory);
        } catch (FileSystemException failure) {
            throw cannotWrite(String.valueOf(failure.getFile()), failure);
        }
    }

    static IOException cannotWrite(String file, FileSystemException failure) {
        return new IOException("cannot write %s: %s".formatted(file, reason(failure)), failure);
    }

    /// Why a file cannot be read or written.
    static String reason(FileSystemException failure) {
        return switch (failure) {
            case FileAlreadyExistsException _ -> "it exists";
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(failure.getReason());
        };
    }

    private void refuseToOverwrite() throws IOException {
        List<String> existing =
                planned.stream()
                        .map(PlannedFile::path)
                        .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                        .map(Path::toString)
                        .toList();
        if (!existing.isEmpty()) {
            throw new IOException(
                    "nothing was changed; these files exist and are not overwritten: "
                            + String.join(", ", existing));
        }
    }

    private static void delete(List<Path> written) throws IOException {
        for (Path path : written) {
            Files.deleteIfExists(path);
        }
    }
}
