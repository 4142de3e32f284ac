package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;

/// A real Chromium without a window, and all it asked for. For one thread only.
public final class Browser implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> PLACES = List.of("/usr/bin", "/usr/local/bin", "/snap/bin");

    private final ChromeDriver driver;
    private final List<String> requested = new ArrayList<>();

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /// Starts one; without one on this machine the test is skipped, or fails where
    /// `REQUIRE_BROWSER` is true.
    public static Browser start() {
        Optional<Path> chromium = program("chromium", "google-chrome");
        Optional<Path> chromedriver = program("chromedriver");
        boolean isThere = chromium.isPresent() && chromedriver.isPresent();
        if (!isThere && "true".equals(System.getenv("REQUIRE_BROWSER"))) {
            throw new AssertionError("no browser: apt-get install chromium chromium-driver");
        }
        Assumptions.assumeTrue(
                isThere, "no browser on this machine: apt-get install chromium chromium-driver");
        ChromeOptions options =
                new ChromeOptions()
                        .setBinary(chromium.orElseThrow().toFile())
                        .addArguments(
                                "--headless=new",
                                "--no-sandbox",
                                "--disable-dev-shm-usage",
                                "--disable-background-networking",
                                "--disable-gpu",
                                "--lang=en-GB",
                                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        LoggingPreferences wanted = new LoggingPreferences();
        wanted.enable(LogType.BROWSER, Level.ALL);
        wanted.enable(LogType.PERFORMANCE, Level.ALL);
        options.setCapability(ChromeOptions.LOGGING_PREFS, wanted);
        ChromeDriverService service =
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(chromedriver.orElseThrow().toFile())
                        .usingAnyFreePort()
                        .withEnvironment(Map.of("SE_OFFLINE", "true", "SE_AVOID_STATS", "true"))
                        .build();
        return new Browser(new ChromeDriver(service, options));
    }

    private static Optional<Path> program(String... names) {
        return Stream.of(names)
                .flatMap(name -> PLACES.stream().map(place -> Path.of(place, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// How large the page is, in its own pixels, and whether it should be dark.
    public void become(int width, int height, boolean dark) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of(
                        "width",
                        width,
                        "height",
                        height,
                        "deviceScaleFactor",
                        1,
                        "mobile",
                        width < 600));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                feature("prefers-color-scheme", dark ? "dark" : "light"),
                                feature("prefers-reduced-motion", "reduce"))));
    }

    private static Map<String, String> feature(String name, String value) {
        return Map.of("name", name, "value", value);
    }

    public void open(String address) {
        driver.get(address);
    }

    /// Moves the browser to the time zone `name`; empty: to that of the machine.
    public void travelTo(String name) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", name));
    }

    /// Clicks an element. A `count` of 2 makes it the second click of a double click.
    public void click(String css, int count) {
        Rectangle area = find(css).getRect();
        int x = area.getX() + area.getWidth() / 2;
        int y = area.getY() + area.getHeight() / 2;
        for (String type : List.of("mousePressed", "mouseReleased")) {
            driver.executeCdpCommand(
                    "Input.dispatchMouseEvent",
                    Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", count));
        }
    }

    public void reload() {
        driver.navigate().refresh();
    }

    /// Waits until an element shows `text`.
    public void awaitText(String css, String text) {
        await(css + " to show '" + text + "'", () -> text(css).contains(text));
    }

    /// Waits until the overview finds nothing wrong with the cluster. The nodes rightly warn of a
    /// busy or nearly full machine, which a test cannot choose.
    public void awaitHealthy() {
        String expected = "Healthy|All nodes are up.*|.* (overloaded|running out of disk space)";
        await(
                "a healthy cluster",
                () ->
                        texts("#health, #findings > *").stream()
                                        .allMatch(one -> one.matches(expected))
                                && text("#health").matches(expected));
    }

    /// Waits until `condition` holds.
    public void await(String what, BooleanSupplier condition) {
        new WebDriverWait(driver, TIMEOUT, Duration.ofMillis(20))
                .withMessage(() -> "waited for " + what + "; the page says: " + text("body"))
                .ignoring(StaleElementReferenceException.class)
                .until(_ -> condition.getAsBoolean());
    }

    public String text(String css) {
        return find(css).getText();
    }

    public List<String> texts(String css) {
        return driver.findElements(By.cssSelector(css)).stream().map(WebElement::getText).toList();
    }

    public WebElement find(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    public Object run(String script) {
        return Optional.ofNullable(driver.executeScript(script)).orElse("");
    }

    /// What the page and the browser complained about since the last call.
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    /// Every address that the page has asked for so far.
    public List<String> requested() {
        for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE)) {
            String message = entry.getMessage();
            if (message.contains("\"Network.requestWillBeSent\"")) {
                requested.add(message.replaceAll("(?s).*\"url\":\"([^\"]*)\".*", "$1"));
            }
        }
        return requested;
    }

    public void screenshot(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
        assertThat(file).isNotEmptyFile();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
