package proglog.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ties the lesson of a stage to its mistakes. Each mistake quotes the rule that it breaks, so no
/// check asks for what the lesson does not say. Each sentence with "must" is quoted by a mistake or
/// called advice, so the lesson demands nothing in that word that no check enforces. Immutable.
record Rules(Stage stage, List<Mistake> mistakes) {

    private static final int LEAST_WORDS = 4;

    private static final Pattern NO_PROSE = Pattern.compile("(?s)```.*?```|<details>.*?</details>");
    // A list's item and a table's row count as paragraphs.
    private static final Pattern BREAK = Pattern.compile("\n\\s*\n|\n(?=\\s*(?:- |\\| |\\d+\\. ))");
    private static final Pattern NO_RULE =
            Pattern.compile("(# |What the checks do|What must be true).*");
    private static final Pattern SENTENCE = Pattern.compile(".+?(?:[.?!](?= |$)|$)");
    private static final Pattern DEMAND = Pattern.compile("(?!.*[Aa]dvice).*\\bmust\\b.*");

    /// What ties them badly; nothing if all is well.
    List<String> problems() {
        String lesson = plain(pagesSoFar());
        List<String> problems = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            if (mistake.rules().isEmpty()) {
                problems.add("%s has no line 'rule: '".formatted(mistake.name()));
            }
            for (String quote : quotes(mistake).toList()) {
                if (!lesson.contains(quote) || quote.split(" ", -1).length < LEAST_WORDS) {
                    problems.add(
                            "%s should quote at least %s words of its lesson, not: %s"
                                    .formatted(mistake.name(), LEAST_WORDS, quote));
                }
            }
        }
        BREAK.splitAsStream(NO_PROSE.matcher(stage.lesson()).replaceAll(""))
                .map(Rules::plain)
                .filter(paragraph -> !NO_RULE.matcher(paragraph).matches())
                .flatMap(this::unquotedDemands)
                .map(rule -> "no mistake of %s breaks the rule: %s".formatted(stage.name(), rule))
                .forEach(problems::add);
        return problems;
    }

    // The rules of a road's earlier pages still hold. Any other page stands by itself.
    private String pagesSoFar() {
        String own = stage.section().page();
        List<String> road = stage.chapter().road();
        List<String> pages =
                road.contains(own) ? road.subList(0, road.indexOf(own) + 1) : List.of(own);
        return pages.stream()
                .map(page -> Chapter.read(stage.chapter().folder().resolve(page)))
                .collect(Collectors.joining("\n"));
    }

    private Stream<String> unquotedDemands(String paragraph) {
        return SENTENCE.matcher(paragraph)
                .results()
                .filter(sentence -> DEMAND.matcher(sentence.group()).matches())
                .filter(sentence -> !isQuoted(sentence, paragraph))
                .map(sentence -> sentence.group().strip());
    }

    private boolean isQuoted(MatchResult sentence, String paragraph) {
        return mistakes.stream()
                .flatMap(Rules::quotes)
                .anyMatch(quote -> {
                    int at = paragraph.indexOf(quote);
                    return at >= 0 && at < sentence.end() && at + quote.length() > sentence.start();
                });
    }

    private static Stream<String> quotes(Mistake mistake) {
        return mistake.rules().stream().map(Rules::plain);
    }

    private static String plain(String markdown) {
        return markdown.replaceAll("[*`]", "").replaceAll("\\s+", " ").strip();
    }
}
