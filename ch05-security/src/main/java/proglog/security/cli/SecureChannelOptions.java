package proglog.security.cli;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import proglog.grpc.cli.ChannelOptions;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// The options by which a command connects to a server: over TLS with `--certs`, else in plaintext.
/// Chapter 9 adds clusters. Not thread-safe.
public class SecureChannelOptions extends ChannelOptions {

    @Option(
            names = "--certs",
            paramLabel = "<dir>",
            defaultValue = "${env:PROGLOG_CERTS:-" + Option.NULL_VALUE + "}",
            description =
                    "The directory with certificates, for TLS. Default: PROGLOG_CERTS, or"
                            + " plaintext.")
    private @Nullable Path certificates;

    @Option(
            names = "--as",
            paramLabel = "<name>",
            description = "The client's certificate: <name>.pem. Default: root.")
    private @Nullable String name;

    /// Plaintext.
    public SecureChannelOptions() {}

    @Override
    protected final ChannelCredentials credentials() throws IOException {
        return credentials(Optional.ofNullable(certificates), Optional.ofNullable(name));
    }

    /// The certificate `name` of the directory `certificates`, or `root`; without a directory,
    /// plaintext.
    public static ChannelCredentials credentials(Optional<Path> certificates, Optional<String> name)
            throws IOException {
        if (certificates.isEmpty()) {
            if (name.isPresent()) {
                throw new IllegalArgumentException(
                        "--as needs --certs: a plaintext client has no identity");
            }
            return InsecureChannelCredentials.create();
        }
        Path folder = certificates.get();
        if (!Files.isDirectory(folder)) {
            throw new IOException(
                    "no directory %s with certificates: create it with ./proglog certs"
                            .formatted(folder));
        }
        try (MutualTls tls = MutualTls.openClient(TlsFiles.in(folder, name.orElse("root")))) {
            return tls.client();
        }
    }
}
