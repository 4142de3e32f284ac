package proglog.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a JVM gets on each system, and what a system cannot start.
final class SystemsTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Mac OS X", "Windows 11", "FreeBSD"})
    void givesAnotherSystemNothingOfLinux(String system) throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);

        Plan plan = Main.plan(toy.on(system), List.of("serve")).orElseThrow();

        assertThat(plan.command())
                .filteredOn(word -> word.startsWith("@"))
                .containsExactly("@" + toy.root.resolve("tools/launcher/jvm.flags"));
        assertThat(plan.variables()).containsOnlyKeys("PROGLOG_ACL");
    }

    @Test
    void givesLinuxItsOwnFlagsAndPassesThemOnToNodes() throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);
        Path flags = toy.root.resolve("tools/launcher/linux.flags");

        Plan plan = Main.plan(toy.on("Linux"), List.of("serve")).orElseThrow();

        assertThat(plan.command()).contains("@" + flags);
        assertThat(plan.variables())
                .containsEntry("PROGLOG_SYSTEM_FLAGS", flags.toString())
                .containsEntry("_JAVA_SR_SIGNUM", "40");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jvm.flags", "launcher.flags", "test.flags"})
    @EnabledOnOs(OS.LINUX) // whose JVM has this warning
    void keepsAWarningOfTheJvmOffStandardOutput(String flags) throws Exception {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process java =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "@" + flags,
                                "-Xshare:auto",
                                "-XX:SharedArchiveFile="
                                        + Files.writeString(
                                                folder.resolve("broken"), "x".repeat(4096)),
                                "-version")
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();

        assertThat(java.waitFor()).isZero();
        assertThat(err).content().contains("[warning]");
        assertThat(out).isEmptyFile();
    }

    @Test
    void hasNoFlagOfLinuxInTheFileForEverySystem() {
        assertThat(Path.of("jvm.flags")).content().doesNotContain("TrimNativeHeap");
    }

    @ParameterizedTest
    @ValueSource(strings = {"torture", "image", "dist"})
    void saysWhatWindowsCannotRun(String command) throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);

        assertThat(Main.run(toy.on("Windows 11"), List.of(command))).isEqualTo(2);
        assertThat(toy.printed()).startsWith("proglog: " + command + " needs ");
    }

    @Test
    void buildsNothingWithAnotherJdk() throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);
        ToyCheckout.write(folder.resolve("jdk/release"), "JAVA_VERSION=\"21.0.4\"\n");
        toy.variables.put("JAVA_HOME", folder.resolve("jdk").toString());

        assertThat(Main.run(toy.on("Linux"), List.of("run", "ch04"))).isEqualTo(3);
        assertThat(toy.printed()).startsWith("proglog: a build needs JDK 25");
    }
}
