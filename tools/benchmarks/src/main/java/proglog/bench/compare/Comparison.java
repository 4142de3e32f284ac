package proglog.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.bench.Numbers;
import proglog.bench.Samples;
import proglog.bench.compare.others.OtherSystems;

/// The results of all systems for one question.
///
/// @param name by which a run is compared with another
/// @param question for people
/// @param unit of median, min and max
/// @param isLessBetter as with times
/// @param results ours first
record Comparison(
        String name, String question, String unit, boolean isLessBetter, List<Result> results) {

    /// Compares the figures that each system had in its `rounds` with ours: those of our own
    /// client, or else those of Kafka's client on our nodes.
    static Comparison of(ComparedLoad.Question question, Map<String, List<Double>> rounds) {
        List<Double> ours =
                rounds.getOrDefault(ProglogSystem.NAME, rounds.get(OtherSystems.OURS_KAFKA));
        List<Result> results = new ArrayList<>();
        rounds.forEach((name, own) -> results.add(Result.of(name, own, ours == null ? own : ours)));
        return new Comparison(
                question.name(),
                question.text(),
                question.unit(),
                question.isLessBetter(),
                results);
    }

    Optional<Result> result(String system) {
        return results.stream().filter(each -> each.system().equals(system)).findFirst();
    }

    /// What one system did.
    ///
    /// @param system its name
    /// @param median over the rounds
    /// @param min of the rounds
    /// @param max of the rounds
    /// @param ratio our median over this median. Ours is `ours`, or else `ours-kafka`; 1 if neither
    ///   has a result
    /// @param minRatio of the rounds
    /// @param maxRatio of the rounds
    record Result(
            String system,
            double median,
            double min,
            double max,
            double ratio,
            double minRatio,
            double maxRatio) {

        static Result of(String system, List<Double> theirs, List<Double> ours) {
            Samples own = Samples.of(theirs, Double::doubleValue);
            double[] ratios = new double[theirs.size()];
            for (int i = 0; i < ratios.length; i++) {
                ratios[i] = ours.get(i) / theirs.get(i);
            }
            Samples ratio = Samples.of(ratios);
            return new Result(
                    system,
                    Numbers.round(own.median()),
                    Numbers.round(own.min()),
                    Numbers.round(own.max()),
                    Numbers.round(Samples.median(ours, Double::doubleValue) / own.median()),
                    Numbers.round(ratio.min()),
                    Numbers.round(ratio.max()));
        }
    }
}
