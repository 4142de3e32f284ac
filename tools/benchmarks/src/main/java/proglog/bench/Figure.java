package proglog.bench;

import java.util.LinkedHashMap;
import java.util.Map;

/// The result of a measurement: the median over all rounds.
///
/// @param name by which a run is compared with another
/// @param question what was asked, for people
/// @param unit of value, min and max
/// @param value the median over the rounds
/// @param min the smallest of the rounds
/// @param max the largest of the rounds
/// @param details what else was measured, the unit in each name
public record Figure(
        String name,
        String question,
        String unit,
        double value,
        double min,
        double max,
        Map<String, Double> details) {

    public static Figure of(
            String name,
            String question,
            String unit,
            Samples samples,
            Map<String, Double> details) {
        Map<String, Double> rounded = new LinkedHashMap<>();
        details.forEach((key, value) -> rounded.put(key, Numbers.round(value)));
        return new Figure(
                name,
                question,
                unit,
                Numbers.round(samples.median()),
                Numbers.round(samples.min()),
                Numbers.round(samples.max()),
                rounded);
    }
}
