package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The program's version, written by the build.
public final class Version {

    private static final String FILE = "version";

    private Version() {}

    /// For example `0.1.0`; `unknown` if the build did not write it.
    public static String text() {
        try (InputStream file = Version.class.getResourceAsStream(FILE)) {
            return file == null
                    ? "unknown"
                    : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
