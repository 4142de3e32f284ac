package proglog.course;

import java.math.BigDecimal;
import java.math.MathContext;
import org.junit.jupiter.api.TestReporter;

/// A number that a check measures, and that `./learn check` prints beside the model answer's. Lower
/// is better, and no score fails a reader's stage. The check has the tag `score`.
///
/// @param name what is measured: `cost of an append`
/// @param unit what is counted: `syncs`
/// @param ofTheModel what the same check measures on the model answer, to within a tenth
public record Score(String name, String unit, double ofTheModel) {

    /// Reports what was measured. On the model answer it fails if `ofTheModel` is out of date.
    public void report(TestReporter reporter, double measured) {
        if (Boolean.getBoolean("proglog.course.model")
                && !(Math.abs(measured - ofTheModel) <= ofTheModel / 10)) {
            throw new AssertionError(
                    "%s: the model answer has %s %s, but its Score says %s; correct the Score"
                            .formatted(name, measured, unit, ofTheModel));
        }
        reporter.publishEntry(
                "score",
                "%s: %s %s (the model answer: %s; lower is better)"
                        .formatted(name, rounded(measured), unit, rounded(ofTheModel)));
    }

    private static String rounded(double number) {
        return Double.isFinite(number)
                ? new BigDecimal(number, new MathContext(3)).stripTrailingZeros().toPlainString()
                : String.valueOf(number);
    }
}
