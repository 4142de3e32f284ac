package proglog.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.Bytes;

/// A PEM file with certificates, in the folder of an authority or of a node. Immutable.
record CertificateFile(Path path, List<X509Certificate> certificates) {

    private static final String ENDING = ".pem";
    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    /// The files in `directory`, and then those in the folders of nodes below it.
    static List<CertificateFile> in(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("no folder %s with certificates".formatted(directory));
        }
        List<Path> paths;
        try (Stream<Path> found = Files.walk(directory, 2)) {
            paths =
                    found.filter(path -> path.toString().endsWith(ENDING))
                            .filter(path -> !path.toString().endsWith("-key" + ENDING))
                            .sorted(
                                    Comparator.comparingInt(Path::getNameCount)
                                            .thenComparing(Comparator.naturalOrder()))
                            .toList();
        }
        List<CertificateFile> files = new ArrayList<>();
        for (Path path : paths) {
            files.add(
                    new CertificateFile(
                            path,
                            PemFile.in(FileContents.read(List.of(path)), path).certificates()));
        }
        return files;
    }

    /// Whether `name` is the name of this file without its ending, or of its folder in `directory`.
    boolean isCalled(String name, Path directory) {
        return path.equals(directory.resolve(name + ENDING))
                || directory.resolve(name).equals(path.getParent());
    }

    /// Replaces the certificates in the file.
    void write() throws IOException {
        String text = certificates.stream().map(PemFile::textOf).collect(Collectors.joining());
        new AtomicFile(path, Bytes.utf8(text), AtomicFile.PUBLIC).replace();
    }

    /// What `certificate` is for, in a few words.
    static String purpose(X509Certificate certificate) {
        try {
            if (certificate.getBasicConstraints() >= 0) {
                return "the authority";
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
