package proglog.kafka.faults;

/// A fault that can strike now, in words for the console. Immutable.
///
/// @param topic empty if it may strike any
/// @param limit of the `hits`; 0 for none
public record LiveFault(
        String name, String requests, String topic, String action, long hits, int limit) {}
