package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.InMemoryLog;
import proglog.LogUnavailableException;
import proglog.LoggedLines;

/// Copying the logs of members that join.
final class ReplicatorTest {

    // Less than a test's timeout, so that the failure says what did not happen.
    private static final Duration PATIENCE = Duration.ofSeconds(25);
    private static final Set<Thread.State> WAITING =
            Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

    private final ListedMembership membership = new ListedMembership("a");
    private final CommitLog ours = new InMemoryLog();
    private final AtomicInteger opened = new AtomicInteger();
    private Runnable closing = () -> {}; // happens before a log of theirs is closed
    private CommitLog theirs = new InMemoryLog();
    private final Replicator replicator =
            Replicator.start(membership, ours, _ -> open(), Long.MAX_VALUE);

    @AfterEach
    void close() {
        replicator.close();
    }

    @Test
    void copiesOldAndNewRecords() {
        theirs.append(Bytes.utf8("one"));

        membership.joined("b");
        theirs.append(Bytes.utf8("two"));

        awaitCopies("one", "two");
    }

    @Test
    void joiningAgainChangesNothing() {
        theirs.append(Bytes.utf8("one"));
        membership.joined("b");
        awaitCopies("one");

        membership.joined("b");
        theirs.append(Bytes.utf8("two"));

        awaitCopies("one", "two");
        assertThat(opened).hasValue(1);
    }

    @Test
    void leavingEndsIt() {
        membership.joined("b");
        theirs.append(Bytes.utf8("one"));
        awaitCopies("one");

        membership.left("b");

        assertEnded();
    }

    @Test
    void failingEndsIt() {
        membership.joined("b");
        theirs.append(Bytes.utf8("one"));
        awaitCopies("one");

        membership.failed("b");

        assertEnded();
    }

    @Test
    void closingEndsAllOfIt() {
        membership.joined("b");
        membership.joined("c");
        theirs.append(Bytes.utf8("one"));
        awaitCopies("one", "one");

        replicator.close();

        assertThat(opened).hasValue(0);
        assertThat(membership.listeners()).isZero();
    }

    @Test
    void endingItWaitsUntilItHasEnded() {
        Thread leaving = Thread.currentThread();
        closing = () -> Background.until(() -> WAITING.contains(leaving.getState()));
        membership.joined("b");
        theirs.append(Bytes.utf8("one"));
        awaitCopies("one");

        membership.left("b");

        assertThat(opened).as("open logs when stop returns").hasValue(0);
    }

    @Test
    void survivesALogThatFails() {
        CommitLog broken = theirs;
        membership.joined("b");
        await("the log of a member that joins should be opened", () -> opened.get() == 1);
        broken.close();
        await("a log that has failed should be closed", () -> opened.get() == 0);

        theirs = new InMemoryLog();
        theirs.append(Bytes.utf8("two"));
        await(
                "joining again should replace a thread that has ended",
                () -> {
                    membership.joined("b");
                    return ours.offsets().next() > 0;
                });

        assertThat(values(ours)).containsExactly("two");
    }

    @Test
    void logsWhyItStopped() {
        try (LoggedLines logged = LoggedLines.of(Copies.class.getName())) {
            membership.joined("b");
            await("the log of a member that joins should be opened", () -> opened.get() == 1);

            theirs.close();

            await("the start and the failure should be logged", () -> logged.lines().size() >= 2);
            assertThat(logged.lines())
                    .containsExactly(
                            "INFO copying the log of b",
                            "WARN copying the log of b ended: the log is closed");
        }
    }

    @Test
    void copiesNoMoreThanTheLimitOfAllMembersTogether() {
        ListedMembership members = new ListedMembership("a");
        List.of("one", "two", "three").forEach(value -> theirs.append(Bytes.utf8(value)));
        AtomicInteger closed = new AtomicInteger();
        closing = closed::incrementAndGet;

        try (Replicator limited = Replicator.start(members, ours, _ -> open(), 2)) {
            members.joined("b");
            members.joined("c");
            await(
                    "at the limit, each thread should close its log and end",
                    () -> closed.get() == 2 || ours.offsets().next() > 2);
        }

        assertThat(values(ours)).as("the copies, with a limit of 2").hasSize(2);
    }

    @Test
    void aFailureThatStoppingCausesIsNoWarning() {
        ListedMembership members = new ListedMembership("a");
        Replicator.start(members, ours, _ -> failWhenInterrupted(), Long.MAX_VALUE);
        try (LoggedLines logged = LoggedLines.of(Copies.class.getName())) {
            members.joined("b");

            Thread leaving = Thread.ofPlatform().daemon().start(() -> members.left("b"));

            await(
                    "stop should interrupt the thread, and wait for it without holding the lock",
                    () -> !leaving.isAlive());
            assertThat(logged.lines()).noneMatch(line -> line.startsWith("WARN"));
        }
    }

    // As a call to another node does.
    private static CommitLog failWhenInterrupted() {
        Background.until(() -> Thread.currentThread().isInterrupted());
        throw new LogUnavailableException("the call was cancelled");
    }

    private static void await(String expectation, BooleanSupplier condition) {
        long start = System.nanoTime();
        Background.until(() -> {
            if (condition.getAsBoolean()) {
                return true;
            }
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new AssertionError(expectation);
            }
            return false;
        });
    }

    // The copied log is closed, and no more records arrive.
    private void assertEnded() {
        assertThat(opened).as("open logs after the member has gone").hasValue(0);
        theirs.append(Bytes.utf8("two"));
        assertThat(values(ours)).containsExactly("one");
    }

    private void awaitCopies(String... copies) {
        await(
                "the local log should get the copies " + List.of(copies),
                () -> ours.offsets().next() >= copies.length);
        assertThat(values(ours)).containsExactly(copies);
    }

    static List<String> values(CommitLog log) {
        return LongStream.range(0, log.offsets().next())
                .mapToObj(offset -> log.read(offset).value().toUtf8())
                .toList();
    }

    // Another handle of the same log: closing it does not close the log.
    private CommitLog open() {
        opened.incrementAndGet();
        return new SharedLog(
                theirs,
                () -> {
                    closing.run();
                    opened.decrementAndGet();
                });
    }
}
