package proglog.consensus;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;

/// The certificates that `proglog certs` makes, in a folder of their own. Immutable.
public record TestCertificates(Path folder) {

    private static final Map<Path, byte[]> SHARED = new HashMap<>(); // guarded by the class

    /// Writes them into `folder`. All calls in one JVM share the keys, which take long to generate.
    public static synchronized TestCertificates make(Path folder) {
        try {
            if (SHARED.isEmpty()) {
                try (DirectoryStream<Path> files =
                        Files.newDirectoryStream(foreign(folder).folder(), "*.pem")) {
                    for (Path file : files) {
                        SHARED.put(file.getFileName(), Files.readAllBytes(file));
                    }
                }
            }
            Files.createDirectories(folder);
            for (Map.Entry<Path, byte[]> file : SHARED.entrySet()) {
                if (Files.notExists(folder.resolve(file.getKey()))) {
                    // Like a key, a temporary file is readable only by its owner.
                    Path draft =
                            Files.write(Files.createTempFile(folder, null, null), file.getValue());
                    Files.move(draft, folder.resolve(file.getKey()));
                }
            }
            return new TestCertificates(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Creates them, with an authority of their own.
    public static TestCertificates foreign(Path folder) {
        int code = CertsCommand.commandLine().execute("--dir", folder.toString());
        if (code != 0) {
            throw new AssertionError("no certificates in " + folder);
        }
        return new TestCertificates(folder);
    }

    /// A node's; the caller closes it.
    public MutualTls peer() throws IOException {
        return MutualTls.open(TlsFiles.in(folder, "peer"));
    }

    /// A network of nodes with these certificates; the caller closes it.
    public PeerNetwork network(String clusterId) throws IOException {
        try (MutualTls tls = peer()) {
            return PeerNetwork.open(tls, clusterId);
        }
    }

    /// How a client calls.
    public ChannelCredentials client() throws IOException {
        try (MutualTls tls = MutualTls.open(TlsFiles.in(folder, "root"))) {
            return tls.client();
        }
    }
}
