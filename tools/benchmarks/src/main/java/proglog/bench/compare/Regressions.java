package proglog.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.bench.compare.others.OtherSystems;

/// Finds the figures in which our nodes are clearly worse than those of `--checkout`.
final class Regressions {

    private static final double FACTOR = 1.5;
    private static final Map<String, String> COUNTERPARTS =
            Map.of(
                    ProglogSystem.OTHER,
                    ProglogSystem.NAME,
                    OtherSystems.CHECKOUT_KAFKA,
                    OtherSystems.OURS_KAFKA);

    private Regressions() {}

    /// A sentence for each such figure, or one that says that nothing was compared.
    static List<String> in(List<Comparison> comparisons) {
        List<String> found = new ArrayList<>();
        boolean hasCompared = false;
        for (Comparison comparison : comparisons) {
            for (Comparison.Result theirs : comparison.results()) {
                String system = COUNTERPARTS.get(theirs.system());
                if (system != null) {
                    hasCompared = true;
                    check(comparison, system, theirs).ifPresent(found::add);
                }
            }
        }
        return hasCompared ? found : List.of("the checkout has no figure to compare with");
    }

    private static Optional<String> check(
            Comparison comparison, String system, Comparison.Result theirs) {
        Optional<Comparison.Result> result = comparison.result(system);
        if (result.isEmpty()) {
            return Optional.of("%s: only the checkout has a figure".formatted(comparison.name()));
        }
        return result.filter(ours ->
                        comparison.isLessBetter()
                                ? isClearlyAbove(ours, theirs)
                                : isClearlyAbove(theirs, ours))
                .map(ours ->
                        "%s: %s is clearly worse than the checkout, with %s against %s %s"
                                .formatted(
                                        comparison.name(),
                                        system,
                                        ours.median(),
                                        theirs.median(),
                                        comparison.unit()));
    }

    // A figure that was measured once says nothing about its noise.
    private static boolean isClearlyAbove(Comparison.Result high, Comparison.Result low) {
        boolean hasRounds = high.min() < high.max() || low.min() < low.max();
        return hasRounds && high.min() > low.max() && high.median() > FACTOR * low.median();
    }
}
