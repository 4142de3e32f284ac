package proglog.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import proglog.bench.compare.WarmUp.Outcome;
import proglog.bench.compare.others.ComparedSystem;
import proglog.bench.compare.others.SystemInfo;
import proglog.grpc.cli.StatusLine;

class WarmUpTest {

    private static final Duration TURN = Duration.ofSeconds(15);
    private static final ComparedLoad RATE = load(false);

    private long now;

    @Test
    void aRateIsSteadyWhenTwoRoundsBeatTheBestByNoMoreThanATenth() {
        assertThat(WarmUp.isSteady(List.of(100.0, 100.0))).isFalse();
        assertThat(WarmUp.isSteady(List.of(10.0, 100.0, 70.0, 109.0))).isTrue();
        assertThat(WarmUp.isSteady(List.of(10.0, 100.0, 111.0, 100.0))).isFalse();
        assertThat(WarmUp.isSteady(List.of(100.0, 106.0, 112.0))).as("a slow rise").isFalse();
        assertThat(WarmUp.isSteady(List.of(100.0, 50.0, 90.0, 100.0))).as("after a dip").isTrue();
    }

    @Test
    void eachSystemWorksUntilItIsSteadyOrReachesTheLimit() throws Exception {
        WarmUp warmUp =
                run(
                        RATE,
                        120,
                        new Fake("ours", 1, turn -> Math.min(turn, 4)),
                        new Fake("rising", 2, turn -> turn));

        assertThat(warmUp.outcomes())
                .extracting(Outcome::system, Outcome::seconds, Outcome::isSteady)
                .containsExactly(tuple("ours", 90L, true), tuple("rising", 120L, false));
    }

    @Test
    void aFallingLatencyIsARisingRate() throws Exception {
        WarmUp warmUp = run(load(true), 60, new Fake("ours", 1, turn -> 1.0 / turn));

        assertThat(warmUp.outcomes())
                .containsExactly(new Outcome("ours", 60, false, List.of(1.0, 2.0, 3.0, 4.0)));
    }

    @Test
    void systemsOnTheSameNodesShareTheLimitAndTheFirstMinute() throws Exception {
        WarmUp warmUp =
                run(
                        RATE,
                        90,
                        new Fake("kafka-sync", 1, turn -> turn),
                        new Fake("kafka", 1, turn -> 10 * turn),
                        new Fake("ours-kafka", 2, turn -> 3 * turn));

        assertThat(warmUp.outcomes())
                .extracting(Outcome::seconds, each -> each.rates().size())
                .containsExactly(tuple(90L, 3), tuple(90L, 3), tuple(90L, 6));
        assertThat(warmUp.firstMinute(RATE).results())
                .extracting(Comparison.Result::median, Comparison.Result::ratio)
                .containsExactly(tuple(1.5, 5.0), tuple(15.0, 0.5), tuple(7.5, 1.0));
    }

    @Test
    void aJvmWorksForAMinuteUnlessTheLimitIsShorter() throws Exception {
        assertThat(run(RATE, 120, new Fake("ours", 1, _ -> 1)).outcomes())
                .extracting(Outcome::seconds)
                .containsExactly(60L);
        assertThat(run(RATE, 15, new Fake("ours", 1, _ -> 1)).firstMinute(RATE).results())
                .isEmpty();
    }

    @Test
    void aSystemThatFailsIsLeftOutUnlessItIsOurs() throws Exception {
        WarmUp warmUp = run(RATE, 15, new Fake("other", 1, _ -> -1));

        assertThat(warmUp.failures()).containsExactly(entry("other", "other fell"));
        assertThat(warmUp.outcomes()).isEmpty();
        assertThatThrownBy(() -> run(RATE, 15, new Fake("ours", 1, _ -> -1)))
                .hasMessage("ours fell");
    }

    private WarmUp run(ComparedLoad load, int limit, ComparedSystem... systems) throws Exception {
        WarmUp warmUp =
                new WarmUp(
                        List.of(systems),
                        List.of(load),
                        CompareBenchTest.TINY,
                        Duration.ofSeconds(limit),
                        () -> now);
        warmUp.run(new StatusLine(new PrintWriter(Writer.nullWriter()), false));
        return warmUp;
    }

    private static ComparedLoad load(boolean isLessBetter) {
        return new ComparedLoad(
                List.of(new ComparedLoad.Question("figure", "", "", isLessBetter)),
                (_, _) -> {},
                ComparedLoad.Frequency.OFTEN,
                (system, _) -> new double[] {system.readRate(TURN)});
    }

    /// Has a figure for each turn, from 1 on; falls when that is negative.
    private final class Fake implements ComparedSystem {

        private final String name;
        private final long process;
        private final IntToDoubleFunction figures;
        private int turns;

        Fake(String name, long process, IntToDoubleFunction figures) {
            this.name = name;
            this.process = process;
            this.figures = figures;
        }

        @Override
        public SystemInfo info() {
            return new SystemInfo(name, "1", "none", true, "all");
        }

        @Override
        public double readRate(Duration time) throws IOException {
            now += time.toNanos();
            double figure = figures.applyAsDouble(++turns);
            if (figure < 0) {
                throw new IOException(name + " fell");
            }
            return figure;
        }

        @Override
        public List<Long> processes() {
            return List.of(process);
        }

        @Override
        public double batchedRate(Supplier<byte[]> values, Duration time) {
            return 0;
        }

        @Override
        public void append(byte[] value) {}

        @Override
        public void killLeader() {}

        @Override
        public void restoreKilled() {}

        @Override
        public void close() {}
    }
}
