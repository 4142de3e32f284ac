package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import proglog.grpc.Parts;

/// Starts a cluster with `./proglog up`, runs [ShopTraffic] on it, and takes the pictures of
/// `docs/console`. `docs/development/screenshots.md` has the command.
final class ConsoleScreenshots {

    private static final Path PICTURES = Path.of("ch10-deploy", "target", "console");

    private final Browser browser;
    private final Path cluster;

    private ConsoleScreenshots(Browser browser, Path cluster) {
        this.browser = browser;
        this.cluster = cluster;
    }

    static void main() throws Exception {
        Path cluster = Files.createTempDirectory(Files.createDirectories(PICTURES), "cluster");
        try (Browser browser = Browser.start()) {
            new ConsoleScreenshots(browser, cluster.toAbsolutePath()).takeAll();
        }
    }

    private void takeAll() throws Exception {
        proglog("up");
        try (Parts shop = new Parts()) {
            ShopTraffic.start(cluster.resolve("client.properties"), shop);
            open(0, "nodes");
            int follower = (leader() + 1) % 3;
            atWork(follower);
            killLeader();
            killServer(follower);
        } finally {
            proglog("down", "--delete");
        }
    }

    private void atWork(int node) throws IOException {
        open(node, "");
        for (int seconds : List.of(15, 30, 45, 60)) { // a wait ends after 30 s
            browser.await("the graph", () -> graphedSeconds() >= seconds);
        }
        browser.awaitText("#health", "Healthy");
        take("overview");
        show("topics", "#topics", "orders", "topics");
        show("topics/orders", "#searched", "Showing", "records");
        show("groups", "#groups", "Stable", "groups");
        show("groups/billing", "#members", "orders", "group");
        show("topics/orders/records/3/17", "#view", "Value (JSON)", "record");
        show("nodes?log=orders", "#range", "of orders", "nodes");
    }

    private void killLeader() throws IOException, InterruptedException {
        browser.become(1280, 800, true);
        Process kill = start("kill", String.valueOf(leader()));
        browser.await("an election", () -> browser.text("#since").matches("(?!0.[0-2])\\d.*"));
        browser.screenshot(PICTURES.resolve("no-leader-desktop-dark.png"));
        await(kill);
        browser.awaitText("#leader", "leads");
        browser.screenshot(PICTURES.resolve("elected-desktop-dark.png"));
        browser.run("location.hash = '#/'");
        browser.await("the overview", () -> !browser.texts("#busiest").isEmpty());
        browser.awaitText("#health", "is down");
        browser.awaitText("#lagging", "billing");
        browser.await("rates", () -> !browser.text("#busiest").contains("–"));
        take("node-down");
    }

    private void killServer(int node) throws IOException, InterruptedException {
        proglog("kill", String.valueOf(node));
        browser.awaitText("#gone", "This is the cluster");
        browser.awaitText("#health", "No majority");
        browser.awaitText("#findings", "topics");
        browser.await("no appends", () -> browser.text("#appended").equals("0"));
        take("no-majority");
    }

    private int leader() {
        browser.awaitText("#leader", "leads");
        return Integer.parseInt(browser.text("#leader").replaceAll("\\D", ""));
    }

    private int graphedSeconds() {
        return String.valueOf(browser.find("#spark .line").getDomAttribute("d")).split("L").length;
    }

    private void open(int node, String view) throws IOException {
        String token = Files.readString(cluster.resolve("console-token")).strip();
        browser.become(1280, 800, false);
        browser.open("data:,"); // a URL that differs only in its fragment would load twice
        browser.open("http://127.0.0.1:84%s3/console#token=%s&/%s".formatted(node, token, view));
    }

    private void show(String view, String css, String text, String name) throws IOException {
        browser.run("location.hash = '#/%s'".formatted(view));
        browser.await(css, () -> browser.texts(css).toString().contains(text));
        take(name);
    }

    private void take(String name) throws IOException {
        browser.become(390, 844, true);
        browser.screenshot(PICTURES.resolve(name + "-phone-dark.png"));
        browser.become(1280, 800, false);
        browser.screenshot(PICTURES.resolve(name + "-desktop-light.png"));
    }

    private void proglog(String... arguments) throws IOException, InterruptedException {
        await(start(arguments));
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("./proglog"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.INHERIT);
        builder.environment().put("PROGLOG_CLUSTER_DIR", cluster.toString());
        return builder.start();
    }

    private static void await(Process process) throws InterruptedException {
        assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue(); // the first one may build
        assertThat(process.exitValue()).isZero();
    }
}
