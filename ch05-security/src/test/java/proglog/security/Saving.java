package proglog.security;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/// How a program saves a text.
public record Saving(String name, UnaryOperator<String> change, Charset charset) {

    Saving(String name, UnaryOperator<String> change) {
        this(name, change, StandardCharsets.UTF_8);
    }

    public void save(Path file, String text) throws IOException {
        Files.write(file, change.apply(text).getBytes(charset));
    }

    @Override
    public String toString() {
        return name;
    }

    /// The ways of text editors.
    static List<Saving> editors() {
        return List.of(
                new Saving("as it is", text -> text),
                new Saving("with a mark", text -> "\uFEFF" + text),
                new Saving("on Windows", text -> "\uFEFF" + text.replace("\n", "\r\n")),
                new Saving("with empty lines", text -> "\n\n" + text.replace("\n", "\n\n")),
                new Saving("with lines of spaces", text -> " \n" + text + "  \n\t\n"),
                new Saving("indented", text -> "  " + text.replace("\n", " \n\t")),
                new Saving("on an old Mac", text -> text.replace("\n", "\r")),
                new Saving("in Latin-1", text -> "# Jörg's\n" + text, StandardCharsets.ISO_8859_1),
                new Saving("without its last end", String::stripTrailing),
                new Saving("in UTF-16", text -> "\uFEFF" + text, StandardCharsets.UTF_16LE),
                new Saving("in the other UTF-16", text -> text, StandardCharsets.UTF_16));
    }

    /// The ways of programs that keep certificates among other text.
    static List<Saving> keepers() {
        return List.of(
                new Saving("with what it is", text -> "Bag Attributes\n  name: a\n" + text),
                new Saving("in a list", text -> "- " + text.replace("\n", "\n  ")));
    }
}
