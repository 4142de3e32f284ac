package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommitIndexNotifierTest {

    private final List<String> said = new ArrayList<>();
    private final Queue<Runnable> due = new ArrayDeque<>();
    private boolean isQuiet = true;
    private Runnable whileSending = () -> {};
    private final CommitIndexNotifier notifier =
            new CommitIndexNotifier(
                    () -> isQuiet,
                    () -> {
                        said.add("told");
                        whileSending.run();
                    },
                    (task, nanos) -> {
                        said.add(TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
                        due.add(task);
                    });

    @Test
    void sendsTheCommitIndexWhenNothingFollows() {
        notifier.committed();
        pass(1);
        notifier.committed();
        pass(1);

        assertThat(said).containsExactly("1 ms", "told", "1 ms", "told");
    }

    @Test
    void leavesItToTheNextEntry() {
        isQuiet = false;
        notifier.committed();
        pass(3);
        isQuiet = true;
        pass(1);

        assertThat(said).containsExactly("1 ms", "2 ms", "4 ms", "4 ms", "told");
    }

    @Test
    void waitsUntilNothingWasCommittedForAWhile() {
        notifier.committed();
        notifier.committed();
        pass(2);

        assertThat(said).containsExactly("1 ms", "2 ms", "told");
    }

    @Test
    void sendsAgainWhatWasCommittedWhileItSent() {
        whileSending = notifier::committed;
        notifier.committed();
        pass(2);

        assertThat(said).startsWith("1 ms", "told", "1 ms", "told");
    }

    @Test
    void sendsNothingAfterClosing() {
        notifier.committed();
        notifier.close();
        pass(1);

        assertThat(said).containsExactly("1 ms");
    }

    @Test
    void busyGroupsShareARoundAndASingleGroupWaitsNoLongerThanAlone() {
        var rounds =
                new CommitIndexNotifier.Rounds((task, nanos) -> {
                    said.add(TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
                    due.add(task);
                });

        for (List<String> groups : List.of(List.of("a", "b", "c"), List.of("a"), List.of("a"))) {
            groups.forEach(group ->
                    rounds.accept(() -> said.add(group), TimeUnit.MILLISECONDS.toNanos(1)));
            pass(1);
        }

        assertThat(said).containsExactly("1 ms", "a", "b", "c", "8 ms", "a", "1 ms", "a");
    }

    private void pass(int pauses) {
        for (int i = 0; i < pauses; i++) {
            due.remove().run();
        }
    }
}
