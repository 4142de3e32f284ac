package proglog.bench.compare;

import java.util.List;
import java.util.Optional;
import proglog.bench.MachineInfo;
import proglog.bench.Numbers;

/// What decides whether the figures of a run can be trusted. Immutable.
///
/// @param otherWorkBefore the percentage of the cores' time that other programs used just before
///   the run; negative if unknown
/// @param otherWorkDuring the same for the load, or the warm-up, during which it was highest
/// @param warmUps how the warm-up of each system ended
record Conditions(double otherWorkBefore, double otherWorkDuring, List<WarmUp.Outcome> warmUps) {

    /// Those of a report that does not record them.
    static final Conditions UNKNOWN =
            new Conditions(OtherWork.UNKNOWN, OtherWork.UNKNOWN, List.of());

    private static final int BUSY_PERCENT = 10;

    /// A sentence that says that the machine was busy, if it was. Where the work of other programs
    /// is unknown, a load average of more than half the cores counts as busy.
    Optional<String> busyNotice(MachineInfo machine) {
        if (otherWorkBefore < 0) {
            return machine.loadAverage() > machine.cores() / 2.0
                    ? busy("its load average was %s before the run", machine.loadAverage())
                    : Optional.empty();
        }
        if (otherWorkDuring > Math.max(BUSY_PERCENT, otherWorkBefore)) {
            return busy("other programs used up to %s %% of its CPU time", otherWorkDuring);
        }
        return otherWorkBefore > BUSY_PERCENT
                ? busy("other programs used %s %% of its CPU time before the run", otherWorkBefore)
                : Optional.empty();
    }

    private static Optional<String> busy(String reason, double figure) {
        return Optional.of(
                "The machine was busy: %s. The figures may be distorted."
                        .formatted(reason.formatted(Numbers.show(figure))));
    }

    /// A sentence that names the systems that were measured before they were steady, if any were.
    Optional<String> unsteadyNotice() {
        List<String> names =
                warmUps.stream()
                        .filter(each -> !each.isSteady())
                        .map(each -> product(each.system()))
                        .distinct()
                        .toList();
        String doubt =
                names.size() == 1
                        ? " was still warming up, so its throughput may be too low and its"
                        : " were still warming up, so their throughput may be too low and their";
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(" and ", names) + doubt + " latency too high.");
    }

    private static String product(String system) {
        return switch (system) {
            case "ours", "ours-kafka" -> "Proglog";
            case "kafka", "kafka-sync" -> "Kafka";
            default -> system;
        };
    }
}
