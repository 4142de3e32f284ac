package proglog.raft.sim;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Many generated scripts under one name. Of those that fail, the shortest is told. Immutable.
record Sweep(Supplier<List<Script>> scripts) implements Script {

    private static final int STRIDE = 11; // a prime, so that it keeps step with no dimension

    /// All of the scripts with small numbers, and a sample of them from any other origin.
    static Sweep from(Origin origin, Supplier<List<Script>> scripts) {
        return new Sweep(origin.equals(Origin.ZERO) ? scripts : () -> sample(scripts.get()));
    }

    private static List<Script> sample(List<Script> all) {
        return IntStream.iterate(0, i -> i < all.size(), i -> i + STRIDE)
                .mapToObj(all::get)
                .toList();
    }

    @Override
    public Optional<FailedRun> run() {
        return scripts.get().stream()
                .flatMap(script -> script.run().stream())
                .min(Comparator.comparingInt(failure -> failure.steps().size()));
    }

    @Override
    public Story story() {
        return scripts.get().getFirst().story();
    }
}
