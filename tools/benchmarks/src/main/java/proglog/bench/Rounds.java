package proglog.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Several sides measured in turns, so that a disturbance affects all of them. Immutable.
///
/// @param rows one for each round, with one number for each side
public record Rounds(List<double[]> rows) {

    /// The sides of a comparison with the raw limit.
    public static final int OURS = 0;

    public static final int RAW = 1;

    private static final int MIN_ROUNDS = 3;
    private static final int WARM_UP_SHARE = 3;

    /// One side of a comparison.
    @FunctionalInterface
    public interface Side {

        double measure() throws IOException, InterruptedException;
    }

    /// Warms up for a third of the scale's time budget, then measures as many rounds as the scale
    /// has. Each round starts with another side.
    public static Rounds afterWarmUp(Scale scale, Side... sides)
            throws IOException, InterruptedException {
        Duration warmUp = scale.timeBudget().dividedBy(WARM_UP_SHARE);
        long start = System.nanoTime();
        do {
            round(0, sides);
        } while (System.nanoTime() - start < warmUp.toNanos());
        return measure(scale, sides);
    }

    /// The same after a single round to warm up.
    public static Rounds afterOneRound(Scale scale, Side... sides)
            throws IOException, InterruptedException {
        round(0, sides);
        return measure(scale, sides);
    }

    private static Rounds measure(Scale scale, Side... sides)
            throws IOException, InterruptedException {
        List<double[]> rows = new ArrayList<>();
        long start = System.nanoTime();
        while (rows.size() < scale.rounds()
                && (rows.size() < MIN_ROUNDS
                        || System.nanoTime() - start < scale.timeBudget().toNanos())) {
            rows.add(round(rows.size(), sides));
        }
        return new Rounds(rows);
    }

    private static double[] round(int first, Side... sides)
            throws IOException, InterruptedException {
        double[] row = new double[sides.length];
        for (int i = 0; i < sides.length; i++) {
            int side = (first + i) % sides.length;
            row[side] = sides[side].measure();
        }
        return row;
    }

    /// One number for each round, computed from its row.
    public Samples samples(ToDoubleFunction<double[]> value) {
        return Samples.of(rows, value);
    }

    /// One side over another, round by round.
    public Samples ratios(int side, int other) {
        return samples(row -> row[side] / row[other]);
    }

    public double median(int side) {
        return samples(row -> row[side]).median();
    }
}
