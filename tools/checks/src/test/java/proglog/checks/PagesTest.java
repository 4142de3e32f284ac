package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What must hold for prose: links lead somewhere, and Java in a README is compiled Java.
@Tag("rule")
final class PagesTest {

    private final Repository repository = Repository.enclosing();

    @Test
    void everyLinkWithinTheRepositoryLeadsToAFileAndItsHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (MarkdownFile page : repository.pages()) {
            for (String link : page.links()) {
                if (!link.contains(":") && !leadsSomewhere(page, link)) {
                    broken.add(repository.name(page.path()) + " → " + link);
                }
            }
        }

        assertThat(broken).as("links to a missing file or heading").isEmpty();
    }

    @Test
    void theManualsFrontPageLinksToEachOfItsPages() throws IOException {
        MarkdownFile front = MarkdownFile.read(repository.root().resolve("docs/README.md"));

        assertThat(repository.manual())
                .map(page -> repository.name(page.path()).substring("docs/".length()))
                .isSubsetOf(front.links());
    }

    private static boolean leadsSomewhere(MarkdownFile page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path file = parts[0].isEmpty() ? page.path() : page.path().resolveSibling(parts[0]);
        return Files.exists(file)
                && (parts.length == 1
                        || !file.toString().endsWith(".md")
                        || MarkdownFile.read(file).anchors().contains(parts[1]));
    }

    @Test
    void everyAlertLeadsToItsRowInTheManual() throws IOException {
        String rules = read("ch06-observability/prometheus/proglog.rules.yml");
        String page = read("docs/reference/alerts.md");
        List<String> alerts =
                Pattern.compile("- alert: (\\w+)")
                        .matcher(rules)
                        .results()
                        .map(found -> found.group(1))
                        .toList();

        assertThat(alerts)
                .hasSizeGreaterThan(5)
                .allSatisfy(alert -> {
                    String row = alert.toLowerCase(Locale.ROOT);
                    assertThat(rules).contains("/docs/reference/alerts.md#" + row + "\n");
                    assertThat(page).contains("<a id=\"%s\"></a>`%s`".formatted(row, alert));
                });
    }

    @Test
    void theManualNamesTheCriticalAlerts() throws IOException {
        String rules = read("ch06-observability/prometheus/proglog.rules.yml");
        String page = read("docs/reference/alerts.md");
        String passage =
                page.substring(
                        page.indexOf("`severity: critical`"), page.indexOf("`severity: warning`"));
        List<String> critical =
                Pattern.compile("(?s)- alert: (\\w+).*?severity: (\\w+)")
                        .matcher(rules)
                        .results()
                        .filter(found -> found.group(2).equals("critical"))
                        .map(found -> found.group(1))
                        .toList();

        assertThat(Pattern.compile("Proglog\\w+").matcher(passage).results())
                .extracting(MatchResult::group)
                .containsExactlyInAnyOrderElementsOf(critical);
    }

    @Test
    void javaInAReadmeSaysWhereItComesFrom() throws IOException {
        List<String> homeless = new ArrayList<>();
        for (MarkdownFile page : repository.readmes()) {
            for (CodeBlock block : page.blocks()) {
                if (block.language().equals("java") && Include.parse(block.above()).isEmpty()) {
                    homeless.add(repository.name(page.path()) + ":" + block.line());
                }
            }
        }

        assertThat(homeless).as("```java without <!-- include: … --> above it").isEmpty();
    }

    @Test
    void aBlockIsWhatItsSourceSays() throws IOException {
        for (MarkdownFile page : repository.tested()) {
            for (CodeBlock block : page.blocks()) {
                Optional<Include> include = Include.parse(block.above());
                if (include.isPresent()) {
                    assertThat(String.join("\n", block.lines()))
                            .as(
                                    "%s:%s (./proglog docs)",
                                    repository.name(page.path()), block.line())
                            .isEqualTo(String.join("\n", include.get().lines(repository)));
                }
            }
        }
    }

    @Test
    void theJavaClientsPageShowsItsExample() throws IOException {
        assertThat(read("docs/guides/use-the-java-client.md"))
                .as("copy it into the page")
                .contains("\n" + read("examples/clients/java/src/main/java/Client.java") + "```\n");
    }

    @Test
    void thePageOfTransactionsShowsItsExample() throws IOException {
        assertThat(read("docs/guides/use-transactions.md"))
                .as("copy it into the page")
                .contains("\n" + read("examples/clients/kafka/Invoices.java") + "```\n");
    }

    private String read(String file) throws IOException {
        return Files.readString(repository.root().resolve(file));
    }
}
