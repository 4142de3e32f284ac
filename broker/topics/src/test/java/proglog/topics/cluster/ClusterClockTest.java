package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.storage.SteadyTime;
import proglog.topics.cluster.ClusterTime.Poll;

/// Simulated nodes, whose clocks are compared with the true time.
final class ClusterClockTest {

    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final List<Node> nodes = new ArrayList<>();
    private long now = 20_000 * DAY;

    private final class Node {
        long error; // of its system's clock
        long suspended; // what its monotonic clock has missed
        boolean isUp = true;
        boolean isOld; // it responds without a time
        int polls;
        ClusterClock clock = started(SteadyTime.of(now));

        ClusterClock started(SteadyTime stored) {
            var fresh =
                    new ClusterClock(
                            () -> Instant.ofEpochMilli(now + error),
                            () -> TimeUnit.MILLISECONDS.toNanos(now - suspended));
            fresh.start(stored, (_, _, _) -> poll());
            return fresh;
        }

        private Poll poll() {
            polls++;
            List<Node> others = nodes.stream().filter(one -> one != this && one.isUp).toList();
            return new Poll(
                    nodes.size(),
                    others.size() + 1,
                    others.stream()
                            .filter(one -> !one.isOld)
                            .map(one -> one.clock.reading())
                            .toList());
        }

        void restart() {
            clock = started(clock.own());
        }

        long reachedError() {
            return clock.reached().toEpochMilli() - now;
        }

        long stampError() {
            return clock.millis() - now;
        }
    }

    private Node cluster(int size) throws InterruptedException {
        while (nodes.size() < size) {
            nodes.add(new Node());
        }
        run(1);
        return nodes.getFirst();
    }

    private void run(int minutes) throws InterruptedException {
        for (int i = 0; i < minutes; i++) {
            tick();
            now += MINUTE;
        }
        tick();
    }

    private void tick() throws InterruptedException {
        for (Node node : nodes) {
            if (node.isUp) {
                node.clock.tick(List.of());
            }
        }
    }

    private void assertAllAreRight() {
        assertThat(nodes)
                .filteredOn(node -> node.isUp)
                .allSatisfy(node -> {
                    assertThat(node.stampError()).isZero();
                    assertThat(node.reachedError()).isZero();
                });
    }

    @ParameterizedTest
    @CsvSource({"3,8", "3,-8", "4,8", "4,-8", "5,3650", "5,-3650"})
    void oneWrongClockChangesNothingHoweverLongItLasts(int size, long days) throws Exception {
        Node wrong = cluster(size);

        wrong.error = days * DAY;
        assertThat(wrong.stampError()).as("before its next tick").isZero();
        run(200);
        assertAllAreRight();
        wrong.restart();
        run(0);
        assertAllAreRight();
        wrong.error = 0;
        assertAllAreRight();
    }

    @Test
    void aTimeCountsAsSoonAsAMajorityHasReachedIt() throws Exception {
        Node last = cluster(3);
        nodes.get(1).error = 8 * DAY;
        nodes.get(2).error = 30 * DAY;

        run(1);

        assertThat(last.reachedError()).isEqualTo(8 * DAY);
        assertThat(last.stampError()).isEqualTo(8 * DAY);
    }

    @ParameterizedTest
    @CsvSource({"2,8", "2,-8", "3,8", "3,-8"})
    void ofTwoNodesThatAreUpTheEarlierAgesAndTheSteadyOneDates(int size, long days)
            throws Exception {
        Node wrong = cluster(size);
        nodes.stream().skip(2).forEach(third -> third.isUp = false);

        wrong.error = days * DAY;
        run(200);

        for (Node node : nodes.subList(0, 2)) {
            assertThat(node.stampError()).isZero();
            assertThat(node.reachedError()).isEqualTo(Math.min(0, days * DAY));
        }
    }

    @Test
    void twoNodesThatWereOffDateNothingByTheOneWhoseClockHasStoodStill() throws Exception {
        Node wrong = cluster(2);
        now += 30 * DAY;
        wrong.error = -30 * DAY;
        nodes.forEach(Node::restart);

        run(1);

        assertThat(nodes).allMatch(node -> node.stampError() == 0);
    }

    @Test
    void aNodeThatWasSuspendedDatesItsFirstRecordRight() throws Exception {
        Node woken = cluster(3);
        now += 8 * DAY;
        woken.suspended = 8 * DAY;

        assertThat(woken.stampError()).isZero();
    }

    @Test
    void aNodeWithoutAMajorityNeverTrustsAJump() throws Exception {
        Node alone = cluster(3);
        nodes.stream().skip(1).forEach(other -> other.isUp = false);

        alone.error = 8 * DAY;
        run(200);
        assertThat(alone.reachedError()).isZero();

        alone.restart();
        run(200);
        assertThat(alone.clock.reached()).isEqualTo(Instant.EPOCH);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aSingleNodeOrOneAmongOlderOnesTrustsAJumpWhenItHasLasted(int size) throws Exception {
        Node single = cluster(size);
        nodes.stream().skip(1).forEach(other -> other.isOld = true);

        single.error = -8 * DAY;
        run(59);
        assertThat(single.stampError()).isZero();
        single.error = 8 * DAY;
        run(59);
        assertThat(single.reachedError()).isZero();
        run(1);
        assertThat(single.reachedError()).isEqualTo(8 * DAY);
    }

    @Test
    void aSingleNodeThatWasOffDeletesAnHourLateEvenIfItRestartsMeanwhile() throws Exception {
        Node single = cluster(1);
        now += 30 * DAY;

        for (int start = 0; start < 3; start++) {
            single.restart();
            run(19);
            assertThat(single.stampError()).isZero();
            assertThat(single.reachedError()).isEqualTo(-30 * DAY);
        }
        run(3);

        assertAllAreRight();
    }

    @Test
    void readingTheClockAsksNoOtherNode() throws Exception {
        Node node = cluster(3);
        int polls = node.polls;

        now += MINUTE;

        assertAllAreRight();
        assertThat(node.polls).isEqualTo(polls);
    }

    /// Nothing can then expire early: an age is the time that is reached, less a stored one.
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void besideOneWrongClockNoNodeReachesTheFutureOrStoresThePast(int size) throws Exception {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        Node wrong = cluster(size);
        for (int step = 0; step < 2000; step++) {
            Node any = nodes.get(random.nextInt(size));
            switch (random.nextInt(4)) {
                case 0 -> wrong.error = random.nextLong(-2, 3) * 8 * DAY;
                case 1 -> any.isUp = !any.isUp || random.nextBoolean();
                case 2 -> any.restart();
                default -> now += random.nextLong(90) * MINUTE;
            }
            tick();
            boolean hasMajority = 2 * nodes.stream().filter(one -> one.isUp).count() > size;
            for (Node node : nodes.stream().filter(one -> one.isUp).toList()) {
                assertThat(node.reachedError()).as("seed %s", seed).isNotPositive();
                if (hasMajority) { // no other node can store anything
                    assertThat(node.stampError()).as("seed %s", seed).isNotNegative();
                }
            }
        }
    }

    @Test
    void aSlowResponseMakesNoClocksDiffer() {
        ClockReading late = new ClockReading(1700, 1700);

        assertThat(late.whenAsked(1000, 900).wallMillis()).isEqualTo(1000);
        assertThat(late.whenAsked(1000, 200).wallMillis()).isEqualTo(1500);
        assertThat(late.whenAsked(5000, 900)).isEqualTo(late);
    }
}
