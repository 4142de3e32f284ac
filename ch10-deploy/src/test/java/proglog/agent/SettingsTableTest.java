package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The table of settings in `docs/settings.md`.
final class SettingsTableTest {

    @Test
    void isThatOfTheManual() throws IOException {
        List<String> rows =
                Files.readAllLines(Path.of("../docs/settings.md")).stream()
                        .dropWhile(line -> !line.equals("| setting | default | description |"))
                        .skip(2)
                        .takeWhile(line -> line.startsWith("|"))
                        .toList();

        assertThat(rows)
                .containsExactlyElementsOf(
                        Arrays.stream(Setting.values()).map(SettingsTableTest::row).toList());
    }

    private static String row(Setting setting) {
        if (setting == Setting.NODE_NAME) { // its default comes from the environment
            return "| `node-name` | `HOSTNAME`, else `%s` | %s |"
                    .formatted(
                            setting.fallback(),
                            setting.description().replace("; by default HOSTNAME", ""));
        }
        String fallback = setting.fallback().isEmpty() ? "" : " `" + setting.fallback() + "`";
        return "| `%s` |%s | %s |".formatted(setting.key(), fallback, setting.description());
    }
}
