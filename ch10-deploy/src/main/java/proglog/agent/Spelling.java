package proglog.agent;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds the most similar word, by edit distance.
public final class Spelling {

    private Spelling() {}

    /// The word in `known` of which `word` is probably a typo, the beginning or the last part. Case
    /// and punctuation do not count.
    public static Optional<String> suggestion(String word, List<String> known) {
        String typed = letters(word);
        Comparator<String> closest =
                Comparator.comparing((String one) -> !isSwapped(typed, letters(one)))
                        .thenComparing(one -> !letters(one).startsWith(typed))
                        .thenComparingInt(one -> distance(typed, letters(one)));
        return known.stream().filter(one -> isRelated(typed, one)).min(closest);
    }

    /// The word in `known` that is nearest to `word`, if it differs in at most so many `letters`,
    /// and in one of seven at most: `PROGLOG_HOME` is no typo of `PROGLOG_ZONE`.
    static Optional<String> within(int letters, String word, List<String> known) {
        return known.stream()
                .filter(one -> distance(word, one) <= Math.min(letters, one.length() / 7))
                .min(Comparator.comparingInt(one -> distance(word, one)));
    }

    private static boolean isRelated(String typed, String known) {
        String letters = letters(known);
        if (typed.length() < 3 || letters.length() < 3) {
            return typed.equals(letters) && !typed.isEmpty();
        }
        return letters.startsWith(typed)
                || known.endsWith("-" + typed)
                || isSwapped(typed, letters)
                || distance(typed, letters) <= (typed.length() < 8 ? 1 : 2);
    }

    // Whether two neighbouring letters have changed places.
    private static boolean isSwapped(String typed, String known) {
        return IntStream.range(1, typed.length())
                .anyMatch(at ->
                        known.equals(
                                typed.substring(0, at - 1)
                                        + typed.charAt(at)
                                        + typed.charAt(at - 1)
                                        + typed.substring(at + 1)));
    }

    private static String letters(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[-_.]", "");
    }

    /// The Levenshtein distance: letters to insert, delete or replace.
    static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int changed = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
