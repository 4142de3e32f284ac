package proglog.course;

import java.util.List;

/// A failed check, told as what happened, step by step. `./learn check` prints it whole.
public final class Story extends AssertionError {

    /// @param broken the promise that was broken, in one sentence
    /// @param steps what led to it, in order; few enough to read at a glance
    /// @param advice what to look at in the code, as a question or a hint
    public Story(String broken, List<String> steps, String advice) {
        super(text(broken, steps, advice));
    }

    private static String text(String broken, List<String> steps, String advice) {
        StringBuilder text = new StringBuilder(broken).append("\n\n");
        for (int i = 0; i < steps.size(); i++) {
            String number = String.valueOf(i + 1);
            text.append("%4s. %s\n".formatted(number, steps.get(i)));
        }
        return text.append(steps.isEmpty() ? "" : "\n").append(advice).toString();
    }
}
