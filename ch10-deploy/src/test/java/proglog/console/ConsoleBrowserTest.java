package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import proglog.Bytes;

/// The console of a cluster of three, in a real browser.
@Tag("external")
@Tag("slow")
final class ConsoleBrowserTest {

    private static Browser browser;
    private static ConsoleCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        browser = Browser.start();
        cluster = ConsoleCluster.start(folder);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void desktop() {
        browser.become(1280, 800, false);
        var _ = browser.complaints();
    }

    private static void open(ConsoleNode node) {
        browser.open("data:,"); // a URL that differs only in its fragment would not load again
        browser.open("http://" + node.address() + "/console#/nodes");
        browser.await("three nodes", () -> browser.texts("#nodes li").size() == 3);
        browser.awaitText("#link", "Live");
    }

    private static String role(ConsoleNode node) {
        return browser.text("li[data-name=" + node.name() + "] .role");
    }

    private static Object fill(String css) {
        browser.await(css, () -> !browser.texts(css).isEmpty());
        return browser.run(
                "return getComputedStyle(document.querySelector('%s')).fill".formatted(css));
    }

    private static void restart(ConsoleNode killed) throws IOException {
        ConsoleNode again = cluster.start(killed.name());
        browser.await(again.name() + " to be back", () -> role(again).equals("follower"));
    }

    @Test
    void showsTheLeaderAndAllNodes() {
        cluster.append(List.of(Bytes.utf8("a record"), Bytes.utf8("<b>another</b>")));
        ConsoleNode leader = cluster.leader();

        open(cluster.follower());

        browser.awaitText("#leader", leader.name() + " leads");
        browser.awaitText("#tail", "<b>another</b>");
        assertThat(cluster.nodes().map(ConsoleBrowserTest::role))
                .containsOnlyOnce("leader")
                .contains("follower", "follower");
        assertThat(role(leader)).isEqualTo("leader");
        assertThat(fill(".dot[data-role=leader] text"))
                .as("the leader's name stands below its dot, like the other names")
                .isEqualTo(fill(".dot[data-role=follower] text"));
        assertThat(browser.text("#term"))
                .isEqualTo(String.valueOf(leader.consensus().leadership().term()));
        browser.await("no lag", () -> browser.texts("#nodes .l").equals(List.of("0", "0", "0")));
        assertThat(browser.texts("#nodes .disk")).allMatch(text -> text.startsWith("1 segment, "));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void theFirstPageFollowsTheHealthOfAClusterWithoutTopics() throws IOException {
        cluster.append(List.of(Bytes.utf8("a record")));
        ConsoleNode leader = cluster.leader();
        browser.open("http://" + leader.address() + "/console");

        browser.awaitHealthy();
        browser.awaitText("#busiest tbody", "in sync 1 " + leader.records().offsets().next());
        assertThat(browser.text("#busiest-note")).contains("engine jraft");
        ConsoleNode first = cluster.follower();
        cluster.kill(first);
        browser.awaitText("#health", first.name() + " is down");
        browser.awaitText("#busiest", "under-replicated");
        ConsoleNode second = cluster.nodes().filter(node -> !node.equals(leader)).findAny().get();
        cluster.kill(second);
        browser.awaitText("#health", "No majority");
        browser.awaitText("#findings", "2 nodes are down");
        cluster.start(first.name());
        cluster.start(second.name());
        browser.awaitHealthy();
        browser.find("#busiest a").click();
        browser.awaitText("#tail", "a record");
        assertThat(browser.text("#nodes-view #pace")).contains("records/s");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void sendsNoRequestToOtherHosts() throws IOException {
        open(cluster.leader());
        browser.awaitText("#leader", "leads");

        assertThat(browser.requested())
                .isNotEmpty()
                .allMatch(url -> url.startsWith("http://127.0.0.1:") || url.startsWith("data:"));
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "http://127.0.0.1:" + other.getLocalPort();
            assertThat(
                            browser.run(
                                    "return await fetch('%s').catch(e => 'blocked')"
                                            .formatted(address)))
                    .as("its policy blocks what is not a console")
                    .isEqualTo("blocked");
            assertThat(browser.complaints()).isNotEmpty().allMatch(line -> line.contains(address));
        }
    }

    @Test
    void producesAndConsumesByItsForms() {
        open(cluster.follower());
        long offset = cluster.leader().records().offsets().next();

        browser.find("#value").sendKeys("written by hand", Keys.ENTER);

        browser.awaitText("#produced", "offset " + offset);
        browser.awaitText("#tail li:first-child", "written by hand");
        browser.find("#from").clear();
        browser.find("#from").sendKeys(String.valueOf(offset));
        browser.find("#fresh").click();
        browser.find("#consume button").click();
        browser.awaitText("#found", "written by hand");
        browser.find("#from").clear();
        browser.find("#from").sendKeys("4711", Keys.ENTER);
        browser.awaitText("#consumed", "offset 4711 is outside [0, ");
        assertThat(browser.complaints()).allMatch(line -> line.contains("404"));
    }

    @Test
    void findsRecordsAndShowsOneInFull() {
        cluster.append(
                List.of(
                        Bytes.utf8("{\"id\":12345678901234567890,\"tags\":[]}"),
                        Bytes.copyOf((byte) 0, (byte) 0x50)));
        open(cluster.follower());

        browser.find("#contains").sendKeys("567890", Keys.ENTER);
        browser.awaitText("#consumed", "1 found before offset ");
        browser.find("#found .offset").click();

        browser.awaitText("#record-about", "JSON");
        assertThat(browser.text("#record-value"))
                .isEqualTo("{\n  \"id\": 12345678901234567890,\n  \"tags\": []\n}");
        browser.find("#record").sendKeys(Keys.ESCAPE);
        browser.find("#contains").clear();
        browser.find("#contains").sendKeys("P", Keys.ENTER);
        browser.await("bytes", () -> browser.texts("#found .hex").contains("00 50"));
        browser.find("#from").clear();
        browser.find("#from").sendKeys("some day", Keys.ENTER);
        browser.awaitText("#consumed", "'some day' is not a time such as 10m");
        assertThat(browser.complaints()).allMatch(line -> line.contains("400"));
    }

    @Test
    void showsConsumersDisksAndSettings() {
        cluster.append(List.of(Bytes.utf8("read"), Bytes.utf8("not read")));
        ConsoleNode node = cluster.follower();
        cluster.savePosition("billing", cluster.leader().records().offsets().next() - 1);
        open(node);

        browser.await("its lag", () -> browser.text("#positions tbody").matches("billing .* 1"));
        assertThat(browser.texts("#nodes .f")).allMatch(free -> free.matches("[\\d.,]+ [KMGT]iB"));
        browser.find("li[data-name=" + node.name() + "] button").click();
        browser.awaitText("#settings-list .set", "node-name " + node.name());
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void showsAnElectionAsItHappens() throws IOException {
        open(cluster.follower());
        ConsoleNode killed = cluster.leader();
        browser.awaitText("#leader", killed.name() + " leads");

        cluster.kill(killed);
        ConsoleNode elected = cluster.leader();
        browser.awaitText("#leader", elected.name() + " leads");

        browser.await("the roles", () -> role(elected).equals("leader"));
        assertThat(role(killed)).isEqualTo("down");
        assertThat(browser.text("#since")).contains("without a leader");
        assertThat(browser.texts("#events li"))
                .anyMatch(line -> line.contains(killed.name() + " is down"))
                .anyMatch(line -> line.contains(elected.name() + " leads"));
        assertThat(browser.run("return document.getElementById('say').textContent").toString())
                .as("what a screen reader says")
                .contains(elected.name() + " leads in term");
        assertThat(browser.complaints()).isEmpty();
        restart(killed);
    }

    @Test
    void switchesToAnotherConsoleWhenItsNodeFails() throws IOException {
        ConsoleNode killed = cluster.leader();
        open(killed);

        cluster.kill(killed);
        browser.awaitText("#gone", killed.name());
        ConsoleNode elected = cluster.leader();
        browser.awaitText("#leader", elected.name() + " leads");

        browser.awaitText(
                "#gone", "which served this page, is down. This is the cluster as seen by");
        assertThat(role(killed)).isEqualTo("down");
        browser.find("#value").sendKeys("from a page of another console", Keys.ENTER);
        browser.awaitText("#produced", "on the disks of a majority");
        restart(killed);
        browser.await("it to return", () -> !browser.find("#gone").isDisplayed());
        assertThat(browser.text("#self")).isEqualTo(killed.name());
        assertThat(browser.complaints())
                .as("but that the node could not be reached")
                .allMatch(line -> line.contains(killed.address()) && line.contains("net::ERR"));
    }

    @Test
    void namesNoLeaderWhileNoNodeResponds() throws IOException {
        ConsoleNode leader = cluster.leader();
        open(cluster.follower());
        browser.awaitText("#leader", leader.name() + " leads");
        String green = browser.find("#leader").getCssValue("color");
        List<ConsoleNode> all = cluster.nodes().toList();

        all.forEach(cluster::kill);

        browser.await(
                "no claim of a leader",
                () ->
                        browser.text("#leader")
                                .matches(".* led when last seen|The leader is unknown"));
        assertThat(browser.find("#leader").getCssValue("color")).isNotEqualTo(green);
        assertThat(browser.texts("#nodes .role")).allMatch(role -> role.matches("down|was .*"));
        for (ConsoleNode node : all) {
            cluster.start(node.name());
        }
        browser.awaitText("#leader", " leads");
        browser.open("data:,"); // so that no failed request is left for the next test
    }

    @Test
    void canBeUsedByKeyboardAndRemembersLightOrDark() {
        ConsoleNode node = cluster.leader();
        open(node);
        browser.run("localStorage.removeItem('theme')");
        open(node);

        browser.find("body").sendKeys(Keys.TAB);
        assertThat(browser.run("return document.activeElement.className")).isEqualTo("skip");
        browser.find(".skip").sendKeys(Keys.TAB);
        assertThat(browser.run("return document.activeElement.id")).isEqualTo("theme");
        assertThat(background()).isEqualTo("rgb(245, 246, 244)");
        browser.find("#theme").sendKeys(Keys.SPACE);
        assertThat(browser.find("#theme").getDomAttribute("aria-pressed")).isEqualTo("true");
        assertThat(background()).isEqualTo("rgb(14, 18, 22)");
        open(node);
        assertThat(background()).isEqualTo("rgb(14, 18, 22)");
        browser.run("localStorage.removeItem('theme')");
        assertThat(browser.complaints()).isEmpty();
    }

    private static String background() {
        return browser.run("return getComputedStyle(document.body).backgroundColor").toString();
    }

    @Test
    void fitsOnAPhone() {
        browser.become(390, 844, true);
        open(cluster.leader());

        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
        assertThat(background()).isEqualTo("rgb(14, 18, 22)");
    }
}
