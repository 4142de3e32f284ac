package proglog.course.seeds;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import proglog.course.StallWatch;

/// The choices of one run. They come from a seed, or from the tape of an earlier run. A failed run
/// shrinks towards the least number, the first element and `false`. For one thread at a time.
public final class Draws {

    // The shrinker bisects a seed like any number, so a larger one would only cost more runs.
    private static final int SEEDS = 1 << 12;

    private final SplittableRandom random;
    private final Tape tape = Tape.blank();
    private Tape recording = tape;
    private @Nullable Tape playing;
    private int plainArrays;

    private Draws(long seed, @Nullable Tape playing) {
        this.random = new SplittableRandom(seed);
        this.playing = playing;
    }

    /// The choices that [Seeds] makes for this seed.
    public static Draws of(long seed) {
        return new Draws(seed, null);
    }

    /// Where the tape has no value, the choice is the plainest.
    static Draws from(Tape tape) {
        return new Draws(0, tape);
    }

    Tape tape() {
        return tape;
    }

    /// Both ends are included. They come often, and so does each order of magnitude.
    public long between(long least, long most) {
        long span = span(least, most);
        return least + draw(span, () -> anywhere(span));
    }

    public int between(int least, int most) {
        return (int) between((long) least, most);
    }

    /// Like [#between], but half of the values are `limit` or one of its two neighbours.
    public long around(long limit, long least, long most) {
        long span = span(least, most);
        LongSupplier near = () -> Math.clamp(limit - least + random.nextInt(-1, 2), 0, span);
        return least + draw(span, () -> random.nextBoolean() ? near.getAsLong() : anywhere(span));
    }

    public int around(int limit, int least, int most) {
        return (int) around((long) limit, least, most);
    }

    public boolean oneIn(int times) {
        return draw(1, () -> random.nextInt(times) == 0 ? 1 : 0) == 1;
    }

    /// Each element is as likely as any other.
    public <T> T oneOf(List<? extends T> elements) {
        long span = span(0, elements.size() - 1L);
        return elements.get((int) draw(span, () -> random.nextLong(span + 1)));
    }

    public <T> List<T> shuffled(List<? extends T> elements) {
        List<T> left = new ArrayList<>(elements);
        List<T> shuffled = new ArrayList<>();
        while (!left.isEmpty()) {
            T next = oneOf(left);
            left.remove(next);
            shuffled.add(next);
        }
        return shuffled;
    }

    /// A seed for a simulated disk or network, whose many choices are not shrunk one by one.
    public long seed() {
        return draw(SEEDS - 1, () -> random.nextInt(SEEDS));
    }

    /// Any bytes, which need not be text. The plainest choice has other bytes each time, so that a
    /// shrunk run tells its values apart.
    public byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        long seed = seed();
        new Random(seed > 0 ? seed : SEEDS + plainArrays++).nextBytes(bytes);
        return bytes;
    }

    /// Runs `step` up to `most` times.
    public void steps(int most, Runnable step) {
        steps(most, Move.of(1, step));
    }

    /// Runs up to `most` steps, each of them one of the `moves` that are possible then. Each run
    /// favours some moves and neglects others, because some mistakes show only after many steps of
    /// one kind.
    public void steps(int most, Move... moves) {
        int[] weights =
                Arrays.stream(moves).mapToInt(move -> move.weight() << random.nextInt(4)).toArray();
        Tape outer = recording;
        Tape source = playing;
        int loop = outer.loops().size();
        List<Tape> given =
                source == null || loop >= source.loops().size()
                        ? List.of()
                        : source.loops().get(loop);
        int count = source == null ? most - random.nextInt(most / 2 + 1) : given.size();
        List<Tape> steps = new ArrayList<>();
        outer.loops().add(steps);
        try {
            for (int i = 0; i < Math.min(count, most); i++) {
                recording = Tape.blank();
                playing = source == null ? null : given.get(i);
                Move move = moves[(int) draw(moves.length - 1L, () -> chosen(moves, weights))];
                if (move.isPossible().getAsBoolean()) {
                    steps.add(recording);
                    StallWatch.progress();
                    move.step().run();
                }
            }
        } finally {
            recording = outer;
            playing = source;
        }
    }

    private int chosen(Move[] moves, int[] weights) {
        int[] possible =
                IntStream.range(0, moves.length)
                        .map(i -> moves[i].isPossible().getAsBoolean() ? weights[i] : 0)
                        .toArray();
        int left = random.nextInt(Math.max(1, Arrays.stream(possible).sum()));
        for (int i = 0; i < possible.length; i++) {
            left -= possible[i];
            if (left < 0) {
                return i;
            }
        }
        return 0;
    }

    private long anywhere(long span) {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> span;
            case 2, 3, 4 -> {
                int bits = Long.SIZE - Long.numberOfLeadingZeros(span);
                yield random.nextLong((span >> random.nextInt(Math.max(1, bits))) + 1);
            }
            default -> random.nextLong(span + 1);
        };
    }

    private static long span(long least, long most) {
        if (most < least || most - least < 0 || most - least == Long.MAX_VALUE) {
            throw new IllegalArgumentException("cannot draw from %s to %s".formatted(least, most));
        }
        return most - least;
    }

    private long draw(long span, LongSupplier fresh) {
        int place = recording.values().size();
        long value;
        if (playing == null) {
            value = fresh.getAsLong();
        } else {
            value = place < playing.values().size() ? playing.values().get(place) : 0;
        }
        recording.values().add(Math.min(value, span));
        return Math.min(value, span);
    }
}
