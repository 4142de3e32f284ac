package proglog.learn;

import java.util.List;
import java.util.Optional;

/// A task that became a part of another one, so that its number is gone. Immutable.
record MergedTask(String before, String now) {

    private static final List<MergedTask> ALL =
            List.of(
                    new MergedTask("1.7", "1.6"),
                    new MergedTask("3.7", "3.6"),
                    new MergedTask("3.8", "3.4"),
                    new MergedTask("4.5", "4.2"),
                    new MergedTask("4.6", "4.4"),
                    new MergedTask("5.6", "5.5"),
                    new MergedTask("6.5", "6.4"),
                    new MergedTask("7.5", "7.4"),
                    new MergedTask("9.6", "9.3"),
                    new MergedTask("9.7", "9.4"),
                    new MergedTask("9.8", "9.5"),
                    new MergedTask("10.5", "10.3"),
                    new MergedTask("10.6", "10.4"),
                    new MergedTask("10.7", "10.3"));

    /// What became of `task`, if it was merged.
    static Optional<MergedTask> of(TaskId task) {
        return ALL.stream().filter(one -> one.before.equals(task.toString())).findFirst();
    }
}
