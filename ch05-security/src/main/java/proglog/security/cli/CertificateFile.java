package proglog.security.cli;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.security.CertificateDiagnosis;
import proglog.security.FileContents;
import proglog.security.PemFile;
import proglog.security.PemPart;
import proglog.security.Role;
import proglog.security.Subject;
import proglog.storage.AtomicFile;

/// A PEM file with certificates, in the directory of a CA or of a node. Immutable.
///
/// @param contents what the file held when it was read, which may be more than certificates
record CertificateFile(Path path, FileContents contents, List<X509Certificate> certificates) {

    private static final String ENDING = ".pem";
    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    /// The files in `directory`, and then those in the directories of nodes below it; at least one.
    /// Symbolic links are followed.
    static List<CertificateFile> in(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("no directory %s with certificates".formatted(directory));
        }
        List<Path> paths = new ArrayList<>(entries(directory));
        for (Path folder : paths.stream().filter(Files::isDirectory).toList()) {
            paths.addAll(entries(folder));
        }
        List<CertificateFile> files = new ArrayList<>();
        for (Path path : paths.stream().filter(CertificateFile::mayBeOne).toList()) {
            FileContents contents = FileContents.read(List.of(path));
            PemFile pem = PemFile.in(contents, path);
            if (!pem.hasOnlyOtherParts()) {
                files.add(new CertificateFile(path, contents, pem.certificates()));
            }
        }
        if (files.isEmpty()) {
            throw new IOException(
                    "no certificate (*.pem) in %s; name the certificates' directory with --dir"
                            .formatted(directory));
        }
        return files;
    }

    // Without what volumes, repositories and editors keep there for themselves.
    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> found = Files.list(folder)) {
            return found.filter(path -> !path.getFileName().toString().startsWith("."))
                    .filter(path -> !path.endsWith("lost+found"))
                    .sorted()
                    .toList();
        } catch (FileSystemException failure) {
            throw new IOException(
                    "cannot read %s: %s".formatted(folder, CertificateFiles.reason(failure)),
                    failure);
        }
    }

    private static boolean mayBeOne(Path path) {
        return path.toString().endsWith(ENDING)
                && !path.toString().endsWith("-key" + ENDING)
                && !Files.isDirectory(path);
    }

    /// Whether `name` is the name of this file without its ending, or of its directory in
    /// `directory`.
    boolean isCalled(String name, Path directory) {
        return path.equals(directory.resolve(name + ENDING))
                || directory.resolve(name).equals(path.getParent());
    }

    /// Puts `others` in the places of the file's certificates. All else in it stays, such as a key.
    void replaceBy(List<X509Certificate> others) throws IOException {
        try {
            AtomicFile.replace(
                    path, contents.edited(path, text -> PemPart.withCertificates(text, others)));
        } catch (FileSystemException failure) {
            throw CertificateFiles.cannotWrite(path.toString(), failure);
        }
    }

    /// What `certificate` is for, in a few words.
    static String purpose(X509Certificate certificate) {
        try {
            if (certificate.getBasicConstraints() >= 0) {
                return "the CA";
            }
            String hosts = hosts(certificate);
            if (Role.isPeer(certificate)) {
                return "nodes that call " + hosts;
            }
            return hosts.isEmpty()
                    ? "the client "
                            + Subject.of(certificate)
                                    .map(Subject::toString)
                                    .orElseGet(() -> CertificateDiagnosis.name(certificate))
                    : "clients that call " + hosts;
        } catch (CertificateParsingException _) {
            return CertificateDiagnosis.name(certificate);
        }
    }

    private static String hosts(X509Certificate certificate) throws CertificateParsingException {
        return Optional.ofNullable(certificate.getSubjectAlternativeNames()).stream()
                .flatMap(Collection::stream)
                .filter(name -> List.of(DNS_NAME, ADDRESS).contains(name.getFirst()))
                .map(name -> String.valueOf(name.get(1)))
                .collect(Collectors.joining(", "));
    }
}
