package proglog.bench.compare.others;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import proglog.security.TlsFiles;

/// How the nodes of a system and its client call each other: with mutual TLS, or in plain text.
/// Immutable.
///
/// @param files the certificate of all of them, its key and its authority, with absolute paths;
///   empty for plain text
public record Encryption(Optional<TlsFiles> files) {

    /// Mutual TLS; the certificate must be valid for servers at `127.0.0.1`, and for clients.
    public static Encryption mutualTls(TlsFiles files) {
        return new Encryption(
                Optional.of(
                        new TlsFiles(
                                files.certificate().toAbsolutePath(),
                                files.key().toAbsolutePath(),
                                files.authority().toAbsolutePath())));
    }

    public static Encryption none() {
        return new Encryption(Optional.empty());
    }

    boolean isOn() {
        return files.isPresent();
    }

    /// Kafka's settings, for brokers and clients alike. Writes the file that they name to
    /// `directory`: Kafka wants the key and the certificate in one.
    Map<String, String> kafkaSettings(Path directory) throws IOException {
        if (files.isEmpty()) {
            return Map.of("security.protocol", "PLAINTEXT");
        }
        Path keyAndCertificate = directory.resolve("key-and-certificate.pem").toAbsolutePath();
        Files.writeString(
                keyAndCertificate,
                Files.readString(files.get().key()) + Files.readString(files.get().certificate()));
        return Map.of(
                "security.protocol",
                "SSL",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                keyAndCertificate.toString(),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                files.get().authority().toString());
    }
}
