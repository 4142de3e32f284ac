package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The product's main code keeps the limit of `docs/development/style.md`.
@Tag("rule")
final class FileLengthTest {

    private static final int MAX_LINES = 400;
    private static final Pattern PRODUCT =
            Pattern.compile("(broker|ch\\d\\d).*/src/main/.*\\.java");

    @Test
    void noFileOfTheProductPassesTheLimit() throws IOException {
        Repository repository = Repository.enclosing();
        Map<String, Integer> lines = new TreeMap<>();
        for (Path file : repository.files()) {
            if (PRODUCT.matcher(repository.name(file)).matches()) {
                lines.put(repository.name(file), Files.readAllLines(file).size());
            }
        }

        assertThat(lines.entrySet())
                .isNotEmpty()
                .filteredOn(file -> file.getValue() > MAX_LINES)
                .as("files above %s lines: split each by responsibility", MAX_LINES)
                .isEmpty();
    }
}
