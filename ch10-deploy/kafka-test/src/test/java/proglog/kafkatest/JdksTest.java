package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JdksTest {

    // The variable keeps the JDKs of this machine out.
    private final Map<String, String> environment = new HashMap<>(Map.of("PROGLOG_JDKS", ""));
    @TempDir private Path home;

    private Path jdk(String name, String version) throws IOException {
        Path jdk = home.resolve(name);
        Path java = Files.createFile(Files.createDirectories(jdk.resolve("bin")).resolve("java"));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(
                jdk.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        return jdk;
    }

    private Path found(Path own) {
        return new Jdks(own, home, environment).java();
    }

    @Test
    void prefersTheTestsOwnJavaIfItIsNewEnough() throws IOException {
        Path named = jdk("named", "25.0.1");
        environment.put("JAVA25_HOME", named.toString());

        assertThat(found(jdk("newer", "26"))).startsWith(home.resolve("newer"));
        assertThat(found(jdk("older", "17.0.15"))).startsWith(named);
    }

    @Test
    void findsTheJdkThatTheLauncherHasFetched() throws IOException {
        Path fetched = jdk(".cache/proglog/jdk-25.0.5+8/Contents/Home", "25.0.5");

        assertThat(found(jdk("own", "21"))).startsWith(fetched);
    }

    @Test
    void findsAToolchainOfMaven() throws IOException {
        Path own = jdk("own", "17");
        Path toolchain = jdk("my tools/25", "25");
        environment.put("TOOLS", home.resolve("my tools").toString());
        Files.writeString(
                Files.createDirectory(home.resolve(".m2")).resolve("toolchains.xml"),
                "<jdkHome>" + own + "</jdkHome><jdkHome>\n ${env.TOOLS}/25\n</jdkHome>");

        assertThat(found(own)).startsWith(toolchain);
    }

    @Test
    void saysHowToGetOne() throws IOException {
        Path own = jdk("own", "17");

        assertThatIllegalStateException()
                .isThrownBy(() -> found(own))
                .withMessageContainingAll("install a JDK 25", "JAVA25_HOME");
    }
}
