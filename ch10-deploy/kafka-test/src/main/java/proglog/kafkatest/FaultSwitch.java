package proglog.kafkatest;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The system property `proglog.faults`, by which all brokers of a JVM draw faults. Thread-safe.
final class FaultSwitch {

    static final FaultSwitch OF_THIS_JVM = new FaultSwitch();

    private static final String PROPERTY = "proglog.faults";
    private static final String NONE = "none";

    private final AtomicReference<String> announced = new AtomicReference<>(NONE);
    private volatile String test = "";

    private FaultSwitch() {}

    /// What the user has asked for. The variable serves a build that passes no properties on.
    String value() {
        String variable = Objects.requireNonNullElse(System.getenv("PROGLOG_FAULTS"), "");
        return System.getProperty(PROPERTY, variable.isEmpty() ? NONE : variable);
    }

    /// The id of the test that has begun last.
    String test() {
        return test;
    }

    void begin(String id) {
        test = id;
    }

    /// Notes that a broker has started with `faults`, which have their seed, and says so once.
    void announce(String faults) {
        if (!faults.equals(announced.getAndSet(faults))) {
            repetition()
                    .ifPresent(flag ->
                            System.err.println("proglog: the tests run under faults: " + flag));
        }
    }

    /// The option that repeats the faults; empty unless the latest broker draws some.
    Optional<String> repetition() {
        return Optional.ofNullable(announced.get())
                .filter(faults -> !faults.equals(NONE))
                .map(faults -> "-D" + PROPERTY + "=" + faults);
    }
}
