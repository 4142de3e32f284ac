package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ModuleTest {

    @Test
    void itsOwnFlagsComeLastSoThatTheyCount(@TempDir Path root) throws IOException {
        Module a = module(root, "a", "<tests.flags>-Xone @two</tests.flags>");
        Module b = module(root, "b", "");
        Files.writeString(root.resolve("pom.xml"), "<tests.flags/>");
        String common = "@" + root.resolve("test.flags");

        assertThat(a.flags()).containsExactly(common, "-Xone", "@two");
        assertThat(b.flags()).containsExactly(common);
    }

    private static Module module(Path root, String name, String pom) throws IOException {
        Files.writeString(Files.createDirectory(root.resolve(name)).resolve("pom.xml"), pom);
        return new Module(root, name);
    }
}
