package proglog.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;

/// A story stays short, and one of a call that does not end says who waits for what.
final class StoryTest {

    @Test
    void leavesOutTheMiddleOfALongLine() {
        assertThat(new Story("a".repeat(500) + "z".repeat(500), List.of(), "Advice."))
                .hasMessage("a".repeat(300) + " … " + "z".repeat(80) + "\n\nAdvice.");
    }

    @Test
    void foldsRepeatedStepsAndKeepsTheNumbersOfTheOthers() {
        List<String> steps =
                IntStream.range(0, 100).mapToObj("append returns %s"::formatted).toList();

        assertThat(new Story("Broken.", steps, "Advice."))
                .hasMessage(
                        """
                        Broken.

                           1. append returns 0
                              (98 more steps like those above)
                         100. append returns 99

                        Advice.\
                        """);
    }

    @Test
    void leavesOutTheMiddleOfManyDifferentSteps() {
        List<String> steps = IntStream.range(1, 101).mapToObj("x"::repeat).toList();

        assertThat(new Story("Broken.", steps, "Advice."))
                .hasMessageContainingAll("   6. x", "(80 more steps)", "  87. x");
    }

    @Test
    void keepsTheStepsThatItCites() {
        List<String> different = IntStream.range(1, 101).mapToObj("x"::repeat).toList();
        List<String> alike = IntStream.range(1, 101).mapToObj("read %s"::formatted).toList();

        assertThat(new Story("Broken.", different, "Step 9 matters."))
                .hasMessageContaining("(2 more steps)\n   9. xxxxxxxxx\n      (77 more steps)\n");
        assertThat(new Story("Broken since step 40.", alike, "Advice."))
                .hasMessageContaining("  40. read 40\n      (59 more steps like those above)\n");
    }

    @Test
    void tellsLongTimesAsPeopleSayThem() {
        String times =
                "250 ms, 3600000000 ms, 90500 ms, 3600 s, 2000000001 ns, 1500000 ns, 1001 ns, `$"
                        + " 1000 ms`";

        assertThat(new Story(times, List.of(), ""))
                .hasMessageStartingWith(
                        "250 ms, 41 days 16 hours, 1 minute 30.5 s, 1 hour, 2.000000001 s, 1.5 ms,"
                                + " 1001 ns, `$ 1000 ms`");
    }

    @Test
    void namesTheThreadThatHoldsTheLockOfAnother() throws InterruptedException {
        Object lock = new Object();
        var end = new CompletableFuture<String>();
        Runnable work =
                () -> {
                    synchronized (lock) {
                        end.join();
                    }
                };
        Thread holder = start(work, Thread.State.WAITING);
        Thread second = start(work, Thread.State.BLOCKED);
        Thread third = start(work, Thread.State.BLOCKED);

        List<String> told = WaitingThreads.inClasses(StoryTest.class.getName()).sentences();
        end.complete("");
        for (Thread thread : List.of(holder, second, third)) {
            thread.join();
        }

        assertThat(told.stream().map(sentence -> sentence.replaceAll(":\\d+", "")))
                .contains(
                        "In the end, a thread waits at StoryTest.java, in CompletableFuture.join.",
                        "In the end, each of 2 threads waits at StoryTest.java for a lock, which"
                                + " the thread at StoryTest.java holds.");
    }

    private static Thread start(Runnable work, Thread.State state) {
        Thread thread = Thread.startVirtualThread(work);
        assertThat(
                        Deadline.after(Duration.ofSeconds(30))
                                .poll(Duration.ofMillis(1), () -> thread.getState() == state))
                .isTrue();
        return thread;
    }
}
