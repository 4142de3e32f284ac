package proglog.bench.compare.others;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerProgramsTest {

    private static final Path ROOT = Path.of("../..");

    @TempDir Path directory;

    @Test
    void downloadsKafkaOnce() throws Exception {
        maven("mkdir \"${5#*=}\"; touch \"${5#*=}/kafka.jar\"; echo ran >> \"$0.runs\"");

        List<Path> jars = programs().kafka();

        assertThat(jars).map(Path::getFileName).containsExactly(Path.of("kafka.jar"));
        assertThat(programs().kafka()).isEqualTo(jars);
        assertThat(directory.resolve("mvnw.runs")).hasContent("ran");
    }

    @Test
    void namesMavensOutputIfTheDownloadFails() throws Exception {
        maven("echo no network; exit 1");

        assertThatThrownBy(() -> programs().kafka())
                .isInstanceOf(ProgramMissingException.class)
                .message()
                .satisfies(message ->
                        assertThat(Path.of(message.split(": see ")[1])).hasContent("no network"));
    }

    @Test
    void saysThatKafkaCannotBeFetchedWithoutTheSources() {
        assertThatThrownBy(() -> programs().kafka())
                .isInstanceOf(ProgramMissingException.class)
                .hasMessageContaining("could not download its jars");
    }

    @Test
    void theBrokerIsAsNewAsItsClient() throws Exception {
        assertThat(version(ROOT.resolve("tools/benchmarks/kafka/pom.xml"), "<version>(4[\\d.]+)<"))
                .isEqualTo(version(ROOT.resolve("pom.xml"), "<kafka.version>([\\d.]+)<"));
    }

    private static String version(Path pom, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern).matcher(Files.readString(pom));
        assertThat(found.find()).isTrue();
        return found.group(1);
    }

    private ServerPrograms programs() {
        return new ServerPrograms(directory);
    }

    private void maven(String script) throws IOException {
        Path project = Files.createDirectories(directory.resolve("tools/benchmarks/kafka"));
        Files.createFile(project.resolve("pom.xml"));
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("mvnw"), "#!/bin/sh\n" + script + "\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
