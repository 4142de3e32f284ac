package proglog.torture;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The recoveries of another checkout from the same schedule. Immutable.
///
/// Elections and retries make a single recovery vary by seconds, so one slow recovery shows
/// nothing.
///
/// @param grantedPercent the share of its run's time that the machine has granted
record Baseline(List<RecoveryTimes> recoveries, long grantedPercent) {

    private static final String PROMISE = "recoveries are not clearly slower than the baseline's";
    private static final int FACTOR = 2;
    private static final long NOISE_MILLIS = 5_000;

    /// Compares the recoveries of a run that was granted `ourPercent` of its time.
    List<Violation> violations(List<RecoveryTimes> ours, long ourPercent) {
        if (recoveries.size() < Math.min(2, ours.size())) {
            return List.of(
                    new Violation(PROMISE, "the baseline has too few recoveries to compare"));
        }
        double factor = FACTOR * Math.max(1, (double) grantedPercent / (double) ourPercent);
        return Stream.concat(
                        slower("appends", RecoveryTimes::appendsMillis, ours, factor),
                        slower("readiness", RecoveryTimes::readyMillis, ours, factor))
                .toList();
    }

    private Stream<Violation> slower(
            String what,
            ToLongFunction<RecoveryTimes> millis,
            List<RecoveryTimes> ours,
            double factor) {
        int pairs = Math.min(ours.size(), recoveries.size());
        List<String> slower = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            long own = millis.applyAsLong(ours.get(i));
            long theirs = millis.applyAsLong(recoveries.get(i));
            if (own > Math.round(factor * (double) theirs) + NOISE_MILLIS) {
                slower.add(
                        "%s ms against %s ms after %s".formatted(own, theirs, ours.get(i).after()));
            }
        }
        return slower.size() >= Math.max(2, Math.ceilDiv(pairs, 3))
                ? Stream.of(new Violation(PROMISE, what + " took " + String.join("; ", slower)))
                : Stream.empty();
    }
}
