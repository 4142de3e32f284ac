package proglog.security.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import proglog.security.Identity;
import proglog.security.PemFile;
import proglog.security.Role;
import proglog.security.TlsFiles;
import proglog.security.cli.CertificateAuthority.Request;

/// An authority in a folder, which issues certificates for tests.
public final class Pki {

    // The JDK compares with the system's clock, so the years are far from today.
    public static final Period NOW = years(2020, 2098);
    public static final Period PAST = years(2020, 2021);
    public static final Period FUTURE = years(2097, 2098);

    public final Path folder;
    final CertificateAuthority authority;

    /// When a certificate is valid.
    public record Period(Instant from, Instant until) {

        Validity validity() {
            return new Validity(from, until);
        }
    }

    private Pki(Path folder, CertificateAuthority authority) {
        this.folder = folder;
        this.authority = authority;
    }

    public static Pki in(Path folder) {
        Pki pki = new Pki(folder, CertificateAuthority.create("authority", NOW.validity()));
        write(pki.authorityFile(), PemFile.textOf(pki.authority.identity().certificate()));
        return pki;
    }

    private static Period years(int from, int until) {
        return new Period(
                Instant.parse(from + "-01-01T00:00:00Z"),
                Instant.parse(until + "-01-01T00:00:00Z"));
    }

    public Path authorityFile() {
        return folder.resolve("ca.pem");
    }

    public TlsFiles issue(String name, Role role, String... hosts) {
        return issue(name, role, NOW, hosts);
    }

    public TlsFiles issue(String name, Role role, Period period, String... hosts) {
        TlsFiles files = TlsFiles.in(folder, name.replaceAll("\\W", "_"));
        return overwrite(files, identity(name, role, period, hosts));
    }

    public Identity identity(String name, Role role, Period period, String... hosts) {
        List<HostName> names = Stream.of(hosts).map(HostName::of).toList();
        return authority.issue(new Request(name, role, names, period.validity()));
    }

    /// Replaces the files by another identity, the key first.
    public static TlsFiles overwrite(TlsFiles files, Identity identity) {
        write(files.key(), PemFile.textOf(identity.key()));
        write(files.certificate(), PemFile.textOf(identity.certificate()));
        return files;
    }

    public static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
