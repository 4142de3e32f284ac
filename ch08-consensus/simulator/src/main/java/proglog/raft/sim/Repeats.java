package proglog.raft.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/// Folds what a story repeats: steps, or the sentences of one step. All stories of the course use
/// it. Holds no state.
///
/// Two lines are alike if they differ only in numbers and quoted values. Of a stretch of lines that
/// are all like recent ones, only the last is told. So the reader sees the first round of a loop,
/// and the numbers with which it ends.
public final class Repeats {

    private static final Pattern VALUE = Pattern.compile("\"[^\"]*\"|\\d+");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) ");
    private static final int NEAR = 25; // lines: a round of heartbeats of five servers, twice
    private static final int LEAST_FOLDED = 3;

    private Repeats() {}

    /// The places of the lines that are told, in order. They include the last one, and all that are
    /// `needed`.
    public static List<Integer> told(List<String> lines, IntPredicate needed) {
        List<String> shapes =
                lines.stream().map(line -> VALUE.matcher(line).replaceAll("#")).toList();
        List<Integer> told = new ArrayList<>();
        for (int from = 0; from < shapes.size(); ) {
            int to = from;
            while (to < shapes.size() && isInLoop(shapes, to) && !needed.test(to)) {
                to++;
            }
            to = Math.max(to, from + 1);
            for (int place = to - from > LEAST_FOLDED ? to - 1 : from; place < to; place++) {
                told.add(place);
            }
            from = to;
        }
        return told;
    }

    // A line that comes only twice is in no loop: it may be what the story is about.
    private static boolean isInLoop(List<String> shapes, int place) {
        String shape = shapes.get(place);
        int from = Math.max(0, place - NEAR);
        int to = Math.min(shapes.size(), place + NEAR + 1);
        return shapes.subList(from, place).contains(shape)
                && Collections.frequency(shapes.subList(from, to), shape) > 2;
    }

    /// The parts of one step, with a note in the place of those that are folded.
    public static List<String> fold(List<String> parts) {
        List<String> folded = new ArrayList<>();
        int next = 0;
        for (int place : told(parts, _ -> false)) {
            if (place > next) {
                folded.add("(%s more like that)".formatted(place - next));
            }
            folded.add(parts.get(place));
            next = place + 1;
        }
        return folded;
    }

    /// The same for the sentences of `text`.
    public static String fold(String text) {
        return String.join(" ", fold(List.of(SENTENCE_END.split(text, -1))));
    }
}
