package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.console.Browser;

/// The simulator's page in a browser. It leaves the picture of chapter 8 in `target/simulator.png`.
@Tag("external")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is called as a shell script")
@Tag("slow")
final class StoryPageTest {

    @Test
    void stepsForthAndBackWithoutANetwork(@TempDir Path folder)
            throws IOException, InterruptedException {
        String proglog = Repository.enclosing().root().resolve("proglog").toString();
        Outcome outcome =
                Outcome.of(
                        folder,
                        Map.of("JAVA_HOME", System.getProperty("java.home")),
                        List.of(proglog, "simulate", "7", "--page", "raft.html"));
        assertThat(outcome.exitCode()).as(outcome.printed()).isZero();

        try (Browser browser = Browser.start()) {
            browser.become(1100, 720, false);
            browser.open(folder.resolve("raft.html").toUri().toString());
            browser.find("#first").click();
            List<String> first = browser.texts("#text, #servers");

            browser.find("#next").click();
            assertThat(browser.texts("#text, #servers")).isNotEqualTo(first);
            browser.find("#back").click();
            assertThat(browser.texts("#text, #servers")).isEqualTo(first);

            browser.run("for (let i = 0; i < 60; i++) document.querySelector('#next').click()");
            assertThat(browser.find("#servers").getText()).containsIgnoringCase("leader");
            browser.screenshot(Path.of("target/simulator.png"));
            assertThat(browser.requested()).noneMatch(address -> address.startsWith("http"));
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
