package proglog.learn;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a task is called: its chapter and its place there, such as `3.2`. The tasks of Raft have
/// the names of their stages, `8a` to `8g`; `8.7` to `8.13` are aliases. Immutable.
record TaskId(int chapter, int number) implements Comparable<TaskId> {

    /// How the message of an unwritten method begins.
    static final String TODO = "TODO task ";

    private static final Pattern FORM = Pattern.compile("(\\d{1,2})\\.(\\d{1,2})");

    private static final List<String> RAFT = List.of("8a", "8b", "8c", "8d", "8e", "8f", "8g");
    private static final int RAFT_CHAPTER = 8;
    private static final int FIRST_OF_RAFT = 7;

    static Optional<TaskId> parse(String text) {
        if (RAFT.contains(text)) {
            return Optional.of(new TaskId(RAFT_CHAPTER, FIRST_OF_RAFT + RAFT.indexOf(text)));
        }
        Matcher form = FORM.matcher(text);
        return form.matches()
                ? Optional.of(
                        new TaskId(
                                Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2))))
                : Optional.empty();
    }

    /// Whether it is a stage, too.
    boolean isStage() {
        return chapter == RAFT_CHAPTER
                && number >= FIRST_OF_RAFT
                && number < FIRST_OF_RAFT + RAFT.size();
    }

    /// `8.7` also for `8a`.
    String numbered() {
        return chapter + "." + number;
    }

    /// The tag of the tests that hold it.
    String tag() {
        return "task-" + this;
    }

    /// What the method says as long as the reader has not written it.
    String todo() {
        return TODO + this;
    }

    @Override
    public int compareTo(TaskId other) {
        return Comparator.comparingInt(TaskId::chapter)
                .thenComparingInt(TaskId::number)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return isStage() ? RAFT.get(number - FIRST_OF_RAFT) : numbered();
    }
}
