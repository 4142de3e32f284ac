package proglog.course;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What has happened in a check so far, for its [Story]. For many threads.
public class Steps {

    private static final int FIRST_SHOWN = 6;
    private static final int LAST_SHOWN = 10;

    private final List<String> steps = new ArrayList<>();

    public final synchronized void step(String step) {
        steps.add(step);
    }

    public final synchronized List<String> steps() {
        return List.copyOf(steps);
    }

    /// The story so far. A long one leaves out its middle.
    public Story story(String broken, String advice, @Nullable Throwable cause) {
        List<String> shown = new ArrayList<>(steps());
        int leftOut = shown.size() - FIRST_SHOWN - LAST_SHOWN;
        if (leftOut > 1) {
            shown.subList(FIRST_SHOWN, FIRST_SHOWN + leftOut).clear();
            shown.add(FIRST_SHOWN, "… and %s more steps".formatted(leftOut));
        }
        Story story = new Story(broken, shown, advice);
        story.initCause(cause);
        return story;
    }

    public final void require(boolean holds, String broken, String advice) {
        if (!holds) {
            throw story(broken, advice, null);
        }
    }
}
