package proglog.cli.dev;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// The `server.properties` that a user has mounted for one of Kafka's images. Immutable.
///
/// @param root of the container's file system
record MountedSettings(Path root) {

    // Where the images of Apache and Bitnami read it, in the order of precedence.
    private static final List<String> DIRECTORIES =
            List.of(
                    "mnt/shared/config",
                    "etc/kafka/docker",
                    "bitnami/kafka/config",
                    "opt/bitnami/kafka/config");

    /// The settings of the first such file; none without a file. A blank value is not set.
    DevSettings read() throws IOException {
        for (String directory : DIRECTORIES) {
            Path folder = root.resolve(directory);
            Path file = folder.resolve("server.properties");
            if (Files.isDirectory(folder) && !Files.notExists(file)) { // or may not be looked at
                return read(file);
            }
        }
        return DevSettings.NONE;
    }

    private static DevSettings read(Path file) throws IOException {
        Properties found = new Properties();
        try (InputStream text = Files.newInputStream(file)) {
            found.load(text);
        } catch (IOException | IllegalArgumentException failure) {
            throw new IOException(
                    "cannot read %s (%s); mount a file that the container's user may read"
                            .formatted(file, failure),
                    failure);
        }
        Map<String, String> values = new HashMap<>();
        Map<String, String> spellings = new HashMap<>();
        for (String name : found.stringPropertyNames()) {
            if (!found.getProperty(name).isBlank()) {
                values.put(name, found.getProperty(name).strip());
                spellings.put(name, name + " in server.properties");
            }
        }
        return new DevSettings(values, spellings);
    }
}
