package proglog.raft.sim;

import java.util.stream.Stream;

/// Formats the sentences of a story. A server's name is set in backticks, since `a` would read as
/// an article.
final class Sentence {

    private Sentence() {}

    @SuppressWarnings("AnnotateFormatMethod") // the simulator depends on no library
    static String of(String format, Object... arguments) {
        return format.formatted(Stream.of(arguments).map(Sentence::shown).toArray());
    }

    private static Object shown(Object argument) {
        return argument instanceof String name && name.length() == 1 ? "`" + name + "`" : argument;
    }
}
