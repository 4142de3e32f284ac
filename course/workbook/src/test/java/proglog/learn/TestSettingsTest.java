package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestSettingsTest {

    @Test
    void itsOwnFlagsComeLastSoThatTheyCount(@TempDir Path root) throws IOException {
        TestSettings a = module(root, "a", "<tests.flags>-Xone @two</tests.flags>");
        TestSettings b = module(root, "b", "");
        Files.writeString(root.resolve("pom.xml"), "<tests.flags/>");
        String common = "@" + root.resolve("tools/launcher/test.flags");

        assertThat(a.flags()).containsExactly(common, "-Xone", "@two");
        assertThat(b.flags()).containsExactly(common);
    }

    private static TestSettings module(Path root, String name, String pom) throws IOException {
        Files.writeString(Files.createDirectory(root.resolve(name)).resolve("pom.xml"), pom);
        return new TestSettings(root, root.resolve(name));
    }
}
