package proglog.raft.sim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/// The seeds of many runs. Immutable.
///
/// @param first the first seed
/// @param last the last seed
record SeedRange(Subject subject, long first, long last) {

    // Runs between two looks at what has failed: few at first, since a wrong Raft fails soon.
    private static final int FIRST_BLOCK = 10;
    private static final int LARGEST_BLOCK = 100;
    private static final int FAILURES = 3; // to choose from
    private static final int RARE = 100; // after so many runs, one failure is enough
    private static final int SHRUNK = 2; // of these, the shortest: a long one takes seconds

    /// The seeds for the package `proglog.raft`. Tests in readers' projects call this constructor.
    SeedRange(long first, long last) {
        this(Subject.RAFT, first, last);
    }

    /// Runs them all, on all processors, until something goes wrong. Returns the easiest to
    /// understand of the first failures: rather one that says where the mistake is, and rather a
    /// short one.
    Optional<FailedRun> findMistake() {
        return findMistake(_ -> true);
    }

    /// The same with only those seeds that are `chosen`.
    Optional<FailedRun> findMistake(LongPredicate chosen) {
        List<FailedRun> failures = new ArrayList<>();
        int block = FIRST_BLOCK;
        long seed = first;
        while (seed <= last && failures.size() < (seed - first < RARE ? FAILURES : 1)) {
            long end = Math.min(last, seed + block - 1);
            failures.addAll(new SeedRange(subject, seed, end).failures(chosen));
            seed += block;
            block = Math.min(2 * block, LARGEST_BLOCK);
        }
        return easiest(failures.stream().limit(FAILURES).toList());
    }

    private List<FailedRun> failures(LongPredicate chosen) {
        return LongStream.rangeClosed(first, last)
                .parallel()
                .filter(chosen)
                .mapToObj(seed -> Simulation.run(subject, seed))
                .flatMap(Optional::stream)
                .toList();
    }

    // Shrinking leaves the property as it is, so what is about recovery can wait until the end.
    private static Optional<FailedRun> easiest(List<FailedRun> failures) {
        Comparator<FailedRun> byEase =
                Comparator.comparing(SeedRange::isAboutRecovery)
                        .thenComparingInt(failure -> failure.steps().size());
        return failures.stream().sorted(byEase).limit(SHRUNK).toList().parallelStream()
                .map(Shrinker::shrink)
                .min(byEase);
    }

    private static boolean isAboutRecovery(FailedRun failure) {
        return failure.violation().property() == RaftProperty.RECOVERY;
    }
}
