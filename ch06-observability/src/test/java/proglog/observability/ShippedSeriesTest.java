package proglog.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Background;

/// The series and labels that the rules and the dashboard name, compared with those of a server.
final class ShippedSeriesTest {

    /// Labels that Prometheus adds itself, and those that only nodes of chapter 10 have.
    private static final Set<String> OTHER_LABELS =
            Set.of(
                    "job",
                    "instance",
                    "namespace",
                    "alertname",
                    "alertstate",
                    "proglog_node",
                    "proglog_warning",
                    "proglog_limit",
                    "proglog_producer",
                    "proglog_files",
                    "proglog_config",
                    "proglog_reason",
                    "proglog_log",
                    "proglog_consumer",
                    "proglog_owner",
                    "proglog_kafka_api",
                    "proglog_operation",
                    "error_type",
                    "le");

    /// The same of series. `AdminPortContentTest` looks for those of a node.
    private static final String OTHER_SERIES =
            "up|ALERTS|proglog_(node|background|files|config|certificate|logs|consumer|kafka|raft)_.*";

    @TempDir private static Path folder;
    private static ObservedTraffic traffic;
    private static String page = "";

    @BeforeAll
    static void makeTraffic() throws IOException, InterruptedException {
        traffic = ObservedTraffic.start(folder);
        traffic.make();
        // A call may be counted after its client has the answer, and so may a garbage collection.
        Background.until(() -> {
            page = scrape();
            return page.contains("OUT_OF_RANGE") && page.contains("jvm_gc_duration");
        });
    }

    @AfterAll
    static void stop() {
        traffic.close();
    }

    private static String scrape() {
        try {
            return traffic.get("/metrics").body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while scraping", e);
        }
    }

    static List<Shipped.Query> queries() {
        return Shipped.queries();
    }

    @ParameterizedTest
    @MethodSource("queries")
    void exist(Shipped.Query query) {
        PromQl names = PromQl.of(query.promQl());
        Set<String> recorded =
                Shipped.rules().stream().map(Shipped::name).collect(Collectors.toSet());
        Scrape scraped = Scrape.of(page);
        Set<String> labels = new HashSet<>(OTHER_LABELS);
        Set<String> missing = new TreeSet<>();
        for (String series : names.series()) {
            Set<String> itsLabels = scraped.labels().get(series);
            if (itsLabels != null) {
                labels.addAll(itsLabels);
            } else if (!recorded.contains(series) && !series.matches(OTHER_SERIES)) {
                missing.add(series);
            }
        }

        assertThat(names.series()).isNotEmpty();
        assertThat(missing).as("series missing among %s", scraped.labels().keySet()).isEmpty();
        assertThat(labels).containsAll(names.labels());
    }

    @Test
    void areAllShown() {
        Set<String> shown = new TreeSet<>();
        Shipped.queries().forEach(query -> shown.addAll(PromQl.of(query.promQl()).series()));
        Set<String> known = new TreeSet<>(Scrape.of(page).labels().keySet());
        known.removeIf(
                name -> !name.startsWith("proglog_") || name.matches(".*_(sum|count|bucket)"));

        assertThat(shown).containsAll(known);
    }

    @Test
    @Tag("external")
    void areAcceptedByPromtool() throws IOException, InterruptedException {
        PrometheusTools.Outcome outcome =
                PrometheusTools.promtool(folder, page, "check", "metrics");

        assertThat(outcome.exitCode()).as(outcome.output()).isIn(0, 3); // 3: only style warnings
        assertThat(outcome.output().lines())
                .allMatch(line -> line.startsWith("jvm_") || line.startsWith("target_info "));
    }
}
