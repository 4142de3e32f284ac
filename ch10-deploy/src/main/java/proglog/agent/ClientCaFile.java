package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import proglog.background.BackgroundThread;
import proglog.grpc.Parts;

/// A checksum of the CAs whose clients this node accepts, by which nodes compare theirs. Only the
/// keys count, because a CA that is renewed accepts the same clients. Thread-safe.
final class ClientCaFile implements Supplier<Map<String, String>> {

    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final Path file;
    private volatile Map<String, String> checksum = Map.of();

    private ClientCaFile(Path file) {
        this.file = file;
    }

    /// Reads `file` now, and again until `parts` are closed.
    static ClientCaFile watch(Path file, Parts parts) {
        ClientCaFile watched = new ClientCaFile(file);
        watched.read();
        parts.add(
                BackgroundThread.repeat("client-ca", PERIOD, watched::read),
                BackgroundThread::close);
        return watched;
    }

    private void read() {
        try (InputStream in = Files.newInputStream(file)) {
            int[] keys =
                    CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                            .mapToInt(one -> Arrays.hashCode(one.getPublicKey().getEncoded()))
                            .distinct()
                            .sorted()
                            .toArray();
            if (keys.length > 0) {
                checksum = Map.of("client CA file", Integer.toHexString(Arrays.hashCode(keys)));
            }
        } catch (IOException | CertificateException _) {
            // The TLS code reports an invalid file, and keeps the previous version too.
        }
    }

    @Override
    public Map<String, String> get() {
        return checksum;
    }
}
