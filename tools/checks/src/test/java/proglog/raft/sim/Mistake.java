package proglog.raft.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A method of Raft with a classic mistake. Immutable.
///
/// It is a file that says in its head what it `breaks` and which class it is `in`.
///
/// @param name says what the method does wrong
/// @param type the class it belongs to
/// @param breaks the properties that it may break
/// @param method its text
record Mistake(String name, String type, List<String> breaks, String method) {

    private static final Path SOURCES = Path.of("../../ch08-consensus/src/main/java/proglog/raft");
    private static final Path FOLDER = Path.of("src/test/resources/proglog/raft/mistakes");
    private static final Pattern FORM =
            Pattern.compile("// breaks: (.+)\n// in: (\\w+)\n([^{]+\\{(?s:.*))");

    static List<Mistake> all() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().map(Mistake::read).toList();
        }
    }

    private static Mistake read(Path file) {
        String name = file.getFileName().toString().replace(".java", "").replace('-', ' ');
        Matcher form = matched(FORM, text(file));
        return new Mistake(name, form.group(2), List.of(form.group(1).split(", ")), form.group(3));
    }

    /// The source of the class with this method in the place of the right one.
    String source() {
        String source = text(SOURCES.resolve(type + ".java"));
        String head = method.substring(0, method.indexOf('{'));
        String anyLayout =
                Stream.of(head.split("\\s+"))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("\\s+"));
        int start = matched(Pattern.compile("(?s).*?(?=" + anyLayout + ")"), source).end();
        return source.substring(0, start) + method + source.substring(end(source, start));
    }

    // Behind the brace that closes the method.
    private static int end(String source, int start) {
        int open = 0;
        int at = start;
        do {
            char next = source.charAt(at);
            open += next == '{' ? 1 : next == '}' ? -1 : 0;
            at++;
        } while (open > 0 || source.charAt(at - 1) != '}');
        return at;
    }

    private static Matcher matched(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.lookingAt()) {
            throw new IllegalStateException("there is no %s in: %s".formatted(pattern, text));
        }
        return matcher;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
