package proglog.learn;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The body of a method that is yet to be written, and what takes its place meanwhile.
final class Blank {

    // Text before comments: what looks like a comment in a text is none.
    private static final Pattern TEXT_OR_COMMENT =
            Pattern.compile(
                    "\"(?:\\\\.|[^\"\\\\])*\"|'(?:\\\\.|[^'\\\\])+'|(//.*|/\\*(?s:.*?)\\*/)");
    private static final Pattern UNWRITTEN =
            Pattern.compile(
                    "\\{throw new UnsupportedOperationException\\(\""
                            + TaskId.TODO
                            + "[0-9.a-z]+\"\\);\\}");

    private Blank() {}

    /// The file with every task's body blank: what a reader starts from.
    static String starter(Source reference) {
        Map<Method, String> bodies = new HashMap<>();
        reference.tasks().forEach(method -> bodies.put(method, body(reference, method)));
        return reference.with(bodies);
    }

    /// The starter in which all but the tasks in `blank` are played by the reference, line by line.
    static String starter(Source reference, Set<TaskId> blank) {
        Source starter = Source.parse(reference.name(), starter(reference));
        Map<Method, String> bodies = new HashMap<>();
        for (Method asked : reference.tasks()) {
            if (!blank.contains(asked.task().orElseThrow())) {
                Method place = starter.find(asked).orElseThrow();
                bodies.put(place, inPlaceOf(starter.body(place), reference.body(asked)));
            }
        }
        return starter.with(bodies);
    }

    /// The blank body of `method`, which stands in `source` and is a task. It gives the messages of
    /// the solution: a test may compare them, and no reader can guess their words.
    static String body(Source source, Method method) {
        String margin = "\n" + " ".repeat(source.indent(method));
        String messages =
                TEXT_OR_COMMENT
                        .matcher(source.body(method))
                        .results()
                        .map(MatchResult::group)
                        .filter(Blank::isMessage)
                        .distinct()
                        .map(text -> margin + "    // message: " + text)
                        .collect(Collectors.joining());
        return "{%s%s    throw new UnsupportedOperationException(\"%s\");%s}"
                .formatted(messages, margin, method.task().orElseThrow().todo(), margin);
    }

    private static boolean isMessage(String textOrComment) {
        return textOrComment.startsWith("\"")
                && textOrComment.contains(" ")
                && textOrComment.chars().anyMatch(Character::isLetter);
    }

    /// Whether the method in the reader's file is as blank as it was. Its task may have had another
    /// number then.
    static boolean isIn(String body) {
        return body.contains(TaskId.TODO)
                && UNWRITTEN.matcher(squeezed(withoutComments(body))).matches();
    }

    /// `body`, so that it has as many lines as `blank`: what stands below keeps its number.
    static String inPlaceOf(String blank, String body) {
        String line = withoutComments(body).replaceAll("\\s*\n\\s*", " ");
        return line + "\n".repeat((int) blank.chars().filter(c -> c == '\n').count());
    }

    private static String withoutComments(String body) {
        return TEXT_OR_COMMENT
                .matcher(body)
                .replaceAll(found ->
                        found.group(1) == null ? Matcher.quoteReplacement(found.group()) : " ");
    }

    private static String squeezed(String body) {
        return body.replaceAll("\\s+", " ")
                .replace("{ ", "{")
                .replace(" }", "}")
                .replace("; ", ";");
    }
}
