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
        Path common = Files.createFile(root.resolve("test.flags"));
        Path own = Files.createFile(Files.createDirectory(root.resolve("a")).resolve("test.flags"));

        assertThat(new Module(root, "a").flags()).containsExactly(common, own);
        assertThat(new Module(root, "b").flags()).containsExactly(common);
    }
}
