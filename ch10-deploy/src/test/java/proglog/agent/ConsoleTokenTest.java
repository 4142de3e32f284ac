package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.console.Browser;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// The link with a token, in a real browser.
@Tag("external")
@Tag("slow")
final class ConsoleTokenTest {

    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    @Test
    void aLinkOpensTheConsoleOfEveryNode(@TempDir Path folder) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), TOKEN);
        try (Browser browser = Browser.start();
                TestAgents agents = TestAgents.in(folder)) {
            for (String node : List.of("a", "b", "c")) {
                agents.settings(node).remove(Setting.ADMIN_TRUST_LOCAL);
                agents.settings(node).put(Setting.ADMIN_TOKEN_FILE, token.toString());
            }
            agents.startThree();
            try (Proglog root = agents.connect("root")) {
                root.logs().create("orders", Retention.getDefaultInstance(), 1);
            }
            String page =
                    "http://127.0.0.1:%s/console"
                            .formatted(agents.agent("c").adminAddress().getPort());

            clickOnAnotherSite(browser, page);
            browser.awaitText("#locked", "neither a token nor a certificate");
            assertThat(browser.text("body")).contains("./proglog up").doesNotContain("orders");

            clickOnAnotherSite(browser, page + "#token=" + TOKEN + "&/topics");
            browser.awaitText("#view", "orders");
            assertThat(browser.run("return location.href")).isEqualTo(page + "#/topics");
            assertThat(browser.run("return document.cookie")).isEqualTo("");
            browser.reload();
            browser.awaitText("#view", "orders");
            browser.awaitText("#link", "Live");

            agents.stop("c");
            browser.awaitText("#gone", "This is the cluster as seen by");
            browser.run("location.hash = '#/topics/orders'");
            browser.run("location.hash = '#/topics?again'");
            browser.awaitText("#view", "orders");

            browser.run("document.querySelector('#gone a').click()");
            browser.await(
                    "the other page",
                    () -> !browser.run("return location.href").toString().startsWith(page));
            browser.awaitText("#link", "Live");
            browser.awaitText("#view", "orders");
            assertThat(browser.run("return location.hash")).isEqualTo("#/topics?again");

            String other = browser.run("return location.origin").toString() + "/console";
            Files.writeString(token, TOKEN + "new");
            browser.reload();
            browser.awaitText("#locked", "no longer valid");
            browser.open(other + "#token=" + TOKEN + "new");
            awaitInPage(browser, "document.getElementById('link').dataset.state === 'live'");

            browser.run("document.querySelector('footer a').click()");
            awaitInPage(browser, "document.body.innerText.includes('proglog_raft_term')");
        }
    }

    private static void clickOnAnotherSite(Browser browser, String link) {
        browser.open("data:text/html,<a>console</a>");
        browser.run("document.querySelector('a').href = '%s'".formatted(link));
        browser.find("a").click();
        awaitInPage(browser, "document.title.includes('Proglog')");
    }

    private static void awaitInPage(Browser browser, String condition) {
        browser.await(condition, () -> browser.run("return " + condition).equals(true));
    }
}
