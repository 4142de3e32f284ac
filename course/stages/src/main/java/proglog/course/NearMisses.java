package proglog.course;

import java.util.List;
import java.util.Locale;

/// The words that a careless comparison takes for a given one.
public final class NearMisses {

    private NearMisses() {}

    /// Parts of `word`, longer words that contain it, and the word in other letter cases.
    public static List<String> of(String word) {
        int last = word.length() - 1;
        return List.of(
                word.substring(0, last),
                word.substring(1),
                word + "x",
                "x" + word,
                word + ".x",
                word + "@x",
                word + " ",
                " " + word,
                word.substring(0, last) + word.substring(last).toUpperCase(Locale.ROOT),
                word.toUpperCase(Locale.ROOT));
    }
}
