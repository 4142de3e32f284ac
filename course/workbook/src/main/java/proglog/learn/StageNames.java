package proglog.learn;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds stages by what a reader types: `power-cut`, `Power_Cut` or `power cut`. Immutable.
record StageNames(List<Stage> stages) {

    private static final int MOST_TYPOS = 2;
    private static final int SHORTEST_PART = 3;

    /// Whether `word` can only be meant as a name: it is no code, chapter or option.
    static boolean isName(String word) {
        return word.matches("(?!ch\\d)\\p{L}.*");
    }

    Optional<Stage> find(String name) {
        String letters = letters(name);
        return stages.stream()
                .filter(stage -> letters(stage.shortName()).equals(letters))
                .findFirst();
    }

    /// The stage of this name. If there is none, the failure suggests similar names.
    Stage required(String name) {
        return find(name)
                .orElseThrow(() ->
                        new StuckException(
                                "there is no stage '%s'; %s"
                                        .formatted(name, advice(letters(name)))));
    }

    /// `words`, with the first two joined if together they are a name.
    List<String> joined(List<String> words) {
        if (words.size() < 2 || !isName(words.get(1))) {
            return words;
        }
        return find(words.get(0) + words.get(1))
                .map(stage ->
                        Stream.concat(Stream.of(stage.shortName()), words.stream().skip(2))
                                .toList())
                .orElse(words);
    }

    private String advice(String typed) {
        List<String> similar =
                stages.stream()
                        .map(Stage::shortName)
                        .filter(name -> isSimilar(typed, letters(name)))
                        .toList();
        return similar.isEmpty()
                ? "./learn status lists them all"
                : "did you mean %s?".formatted(String.join(" or ", similar));
    }

    private static boolean isSimilar(String typed, String name) {
        return (typed.length() >= SHORTEST_PART && name.contains(typed))
                || differsByAtMost(Math.min(MOST_TYPOS, typed.length() / 2), typed, name);
    }

    // A typo adds, drops or replaces one letter.
    private static boolean differsByAtMost(int typos, String one, String other) {
        if (typos < 0 || one.isEmpty() || other.isEmpty()) {
            return one.length() + other.length() <= typos;
        }
        if (one.charAt(0) == other.charAt(0)) {
            return differsByAtMost(typos, one.substring(1), other.substring(1));
        }
        return differsByAtMost(typos - 1, one.substring(1), other)
                || differsByAtMost(typos - 1, one, other.substring(1))
                || differsByAtMost(typos - 1, one.substring(1), other.substring(1));
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
    }
}
