package proglog.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `./proglog install`.
final class LibrariesTest {

    @TempDir private Path folder;

    @Test
    void replacesThePublishedModulesInARepository() throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);
        ToyCheckout.write(toy.root.resolve("ch10-deploy/test-kit/target/test-kit-1.0.jar"), "abc");
        Path ours = folder.resolve("repository/dev/proglog");
        ToyCheckout.write(ours.resolve("test-kit/1.0/test-kit-1.0-20260101.jar"), "");

        List<String> words = List.of("install", "--to", folder.resolve("repository").toString());
        assertThat(Main.run(toy.on("Windows 11"), words)).isZero();

        assertThat(Text.names(ours))
                .containsExactly(
                        "bom",
                        "ch03-storage",
                        "ch10-deploy",
                        "kafka-dropin",
                        "kafka-test",
                        "parent",
                        "test-kit");
        assertThat(Text.names(ours.resolve("test-kit/1.0")))
                .containsExactly(
                        "test-kit-1.0.jar",
                        "test-kit-1.0.jar.sha1",
                        "test-kit-1.0.pom",
                        "test-kit-1.0.pom.sha1");
        assertThat(ours.resolve("test-kit/1.0/test-kit-1.0.jar.sha1"))
                .hasContent("a9993e364706816aba3e25717850c26c9cd0d89d");
        assertThat(toy.printed()).contains("version 1.0, are in " + words.getLast());
    }

    @Test
    void rejectsAnyOtherOption() throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);

        assertThat(Main.run(toy.on("Linux"), List.of("install", "here"))).isEqualTo(2);
        assertThat(toy.printed()).startsWith("proglog: install takes no option but --to");
    }
}
