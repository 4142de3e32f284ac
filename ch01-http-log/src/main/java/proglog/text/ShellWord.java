package proglog.text;

import java.util.regex.Pattern;

/// Quotes a name for a command that a message offers for pasting.
public final class ShellWord {

    // zsh replaces a word that begins with = by the path of a program.
    private static final Pattern PLAIN = Pattern.compile("(?!=)[\\w./:@%+=,-]+");

    private ShellWord() {}

    /// The text that bash and zsh read as the one argument `word`.
    public static String of(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
