package proglog.oracle;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The random choices of one story. Not thread-safe.
final class Dice {

    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    <T> T among(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    @SafeVarargs
    final <T> T of(T... choices) {
        return choices[below(choices.length)];
    }

    /// Returns `usual` in five of six cases, and otherwise one of the `edges`.
    @SafeVarargs
    final <T> T mostly(T usual, T... edges) {
        return oneIn(6) ? edges[below(edges.length)] : usual;
    }

    /// Usually one value of `source`, and sometimes two or three.
    <T> List<T> few(Supplier<T> source) {
        return Stream.generate(source).limit(of(1, 1, 1, 2, 3)).toList();
    }
}
