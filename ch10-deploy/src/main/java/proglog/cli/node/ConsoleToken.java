package proglog.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// The token with which the owner of a local cluster acts as `root` on its admin ports. Immutable.
///
/// @param cluster the directory of the cluster
public record ConsoleToken(Path cluster) {

    static final String NAME = "console-token";

    private static final int BYTES = 16;

    public Path file() {
        return cluster.resolve(NAME);
    }

    /// Empty if the cluster has no token, or belongs to another user.
    public Optional<String> read() throws IOException {
        return Files.isReadable(file())
                ? Optional.of(Files.readString(file()).strip())
                : Optional.empty();
    }

    /// The token, which is created if there is none.
    public String readOrCreate() throws IOException {
        return Files.exists(file()) ? Files.readString(file()).strip() : renew();
    }

    /// Replaces the token, and returns the new one.
    public String renew() throws IOException {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        String token = HexFormat.of().formatHex(random);
        // Only its owner can read a temporary file, from its creation on.
        Path written = Files.createTempFile(cluster, NAME, ".tmp");
        try {
            DurableFiles.sync(Files.writeString(written, token + "\n"));
            PortableFiles.move(written, file(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(written);
        }
        return token;
    }
}
