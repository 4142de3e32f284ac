package proglog.security;

import java.nio.file.Path;
import java.util.List;

/// The PEM files of a server or a client: its certificate, its private key, and the CA it trusts.
///
/// The certificate's file may also hold intermediate certificates. The CA's file may hold several
/// CAs: the old and the new one, while certificates are replaced.
public record TlsFiles(Path certificate, Path key, Path authority) {

    /// The files that `proglog certs` makes for `name`, such as `server` or `root`.
    public static TlsFiles in(Path directory, String name) {
        return new TlsFiles(
                directory.resolve(name + ".pem"),
                directory.resolve(name + "-key.pem"),
                directory.resolve("ca.pem"));
    }

    public List<Path> all() {
        return List.of(certificate, key, authority);
    }
}
