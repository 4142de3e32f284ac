package proglog.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;

/// Reads private keys as a node does.
public final class PrivateKeys {

    private PrivateKeys() {}

    public static PrivateKey in(Path pemFile) throws IOException {
        return PemFile.in(FileContents.read(List.of(pemFile)), pemFile).privateKey();
    }
}
