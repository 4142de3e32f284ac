package proglog.course.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.course.Story;
import proglog.raft.sim.Repeats;

/// What has happened to a log, through all its restarts, and what it has promised. A value is a
/// string with one character for each byte. For many threads.
final class History {

    private static final int MOST_DEEDS = 8;
    private static final int MOST_CHARACTERS = 16;
    private static final Pattern ENDS = Pattern.compile("returns|throws");

    /// A sentence of the story. One without deeds is complete as it is.
    private record Step(String subject, List<String> deeds) {

        boolean goesOnWith(String next) {
            return subject.equals(next) && !ENDS.matcher(deeds.getLast()).lookingAt();
        }

        Step and(String deed) {
            return new Step(subject, Stream.concat(deeds.stream(), Stream.of(deed)).toList());
        }

        @Override
        public String toString() {
            List<String> folded = Repeats.fold(deeds);
            int left = Math.max(0, folded.size() - MOST_DEEDS);
            String told =
                    (left > 0 ? "..., " : "")
                            + String.join(", ", folded.subList(left, folded.size()));
            return deeds.isEmpty() ? subject : subject + " " + told + ".";
        }
    }

    private final List<Step> steps = new ArrayList<>();
    private final NavigableMap<Long, String> promised = new TreeMap<>();
    private final List<List<String>> unanswered = new ArrayList<>();
    private final List<String> advice = new ArrayList<>(); // for what the steps have met

    synchronized History copy() {
        History copy = new History();
        copy.steps.addAll(steps);
        copy.promised.putAll(promised);
        copy.unanswered.addAll(unanswered);
        copy.advice.addAll(advice);
        return copy;
    }

    /// Adds a cause that these steps allow. It does not reach a copy that was made before.
    synchronized void advise(String more) {
        advice.addFirst(more);
    }

    /// Takes the advice back for a cause that later steps have ruled out.
    synchronized void retract(String unmet) {
        advice.remove(unmet);
    }

    /// The causes that these steps allow, the latest first.
    synchronized List<String> advice() {
        return advice.stream().distinct().toList();
    }

    synchronized void say(String sentence) {
        steps.add(new Step(sentence, List.of()));
    }

    /// Adds to the last sentence, if it is about the same call.
    synchronized void say(String subject, String deed) {
        boolean goesOn = !steps.isEmpty() && steps.getLast().goesOnWith(subject);
        steps.add((goesOn ? steps.removeLast() : new Step(subject, List.of())).and(deed));
    }

    /// An append has begun. Its first values may be in the log from now on.
    synchronized void begin(List<String> values) {
        unanswered.add(values);
    }

    synchronized void acknowledge(long first, List<String> values) {
        unanswered.remove(values);
        for (int i = 0; i < values.size(); i++) {
            promised.put(first + i, values.get(i));
        }
    }

    /// A log that was just opened has shown these values: they stay, and no others come back.
    synchronized void settle(List<String> values) {
        unanswered.clear();
        acknowledge(0, values);
    }

    synchronized Optional<String> promised(long offset) {
        return Optional.ofNullable(promised.get(offset));
    }

    /// The offset after the last promised record.
    synchronized long end() {
        return promised.isEmpty() ? 0 : promised.lastKey() + 1;
    }

    synchronized boolean isAllAnswered() {
        return unanswered.isEmpty();
    }

    /// Whether the unanswered appends may have left these values: each of them its first few.
    synchronized boolean mayHaveLeft(List<String> values) {
        return areBeginnings(values, unanswered);
    }

    private static boolean areBeginnings(List<String> values, List<List<String>> appends) {
        for (List<String> append : new HashSet<>(appends)) {
            List<List<String>> others = new ArrayList<>(appends);
            others.remove(append);
            int most = Math.min(append.size(), values.size());
            for (int i = 0; i < most && append.get(i).equals(values.get(i)); i++) {
                if (areBeginnings(values.subList(i + 1, values.size()), others)) {
                    return true;
                }
            }
        }
        return values.isEmpty();
    }

    synchronized List<String> steps() {
        return steps.stream().map(Step::toString).toList();
    }

    Story story(String broken, String advice) {
        return new Story(broken, steps(), advice);
    }

    /// The innermost line of the reader's code, as the end of a sentence.
    static String place(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("mylog."))
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst()
                .orElse("");
    }

    static String shown(Optional<String> value) {
        return value.map(History::quoted).orElse("nothing");
    }

    static String records(int count) {
        return count + (count == 1 ? " record" : " records");
    }

    /// A value as a story shows it.
    static String quoted(String value) {
        StringBuilder text = new StringBuilder("\"");
        value.chars()
                .limit(MOST_CHARACTERS)
                .forEach(c ->
                        text.append(
                                c >= ' ' && c <= '~'
                                        ? Character.toString(c)
                                        : "\\x" + HexFormat.of().toHexDigits((byte) c)));
        boolean isCut = value.length() > MOST_CHARACTERS;
        return text + (isCut ? "...\" (" + value.length() + " bytes)" : "\"");
    }
}
