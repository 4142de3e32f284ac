package proglog.kafka.faults;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// How the faults of a development node are set up. Immutable.
///
/// @param plan empty if only rules strike
/// @param isExempt whether no fault may touch the requests with a client id
/// @param report gets the first hit of each rule, and each drawn fault
public record FaultConfig(
        Optional<DrawPlan> plan, Predicate<String> isExempt, Consumer<Strike> report) {}
