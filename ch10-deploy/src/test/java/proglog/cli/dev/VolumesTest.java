package proglog.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VolumesTest {

    @TempDir private Path root;

    /// Gives the container at `root` a volume at `point`, and returns its directory.
    static Path mount(Path root, String point) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("proc/self")).resolve("mounts"),
                "overlay / overlay rw 0 0\n/dev/sda %s ext4 rw 0 0\n".formatted(point));
        return Files.createDirectories(root.resolve(point.substring(1)));
    }

    private Optional<Path> chosen(String named) throws IOException {
        return new Volumes(root)
                .dataDirectory(Optional.of(named).filter(text -> !text.isEmpty()).map(Path::of))
                .map(root::relativize);
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/proglog,    '',                       var/lib/proglog/dev",
        "/var/lib/proglog,    /tmp/kraft-combined-logs, var/lib/proglog/dev",
        "/tmp,                /tmp/kraft-combined-logs, var/lib/proglog/dev",
        "/var/lib/kafka/log,  '',                       var/lib/proglog/dev",
        "/var/lib/kafka/data, '',                       var/lib/kafka/data/proglog",
        "/bitnami,            '',                       bitnami/kafka/data/proglog",
        "/data,               /data/logs,               data/logs/proglog"
    })
    void choosesTheVolumeThatKafkaWouldUseOrElseItsOwn(String volume, String named, Path expected)
            throws IOException {
        Files.createDirectories(root.resolve("var/lib/proglog"));
        mount(root, volume);

        assertThat(chosen(named)).contains(expected);
    }

    @Test
    void withoutItsOwnDirectoryItHasOnlyTheNamedOne() throws IOException {
        assertThat(chosen("")).isEmpty();
        assertThat(chosen("/logs")).contains(Path.of("logs/proglog"));
    }

    @Test
    void leavesAVolumeWithKafkasDataAlone() throws IOException {
        Path volume = mount(root, "/var/lib/kafka/data");
        Files.createFile(volume.resolve("meta.properties"));

        assertThatIOException().isThrownBy(() -> chosen("")).withMessageContaining("a new volume");
        assertThat(volume.resolve("proglog")).doesNotExist();
    }

    @Test
    void rejectsAVolumeThatItCannotWriteTo() throws IOException {
        Files.createFile(mount(root, "/bitnami").resolve("kafka")); // which stops even root

        assertThatIOException()
                .isThrownBy(() -> chosen(""))
                .withMessageContainingAll("cannot write", "/var/lib/proglog");
    }
}
