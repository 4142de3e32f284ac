package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;

/// When the nodes of one machine did each [AppendStep]. For one thread only.
final class AppendTrace {

    private final Map<AppendStep, NavigableMap<Instant, Span>> spans =
            new EnumMap<>(AppendStep.class);

    /// The time in which a thread did something.
    record Span(String thread, Instant begin, Instant end) {

        double micros() {
            return Duration.between(begin, end).toNanos() / 1e3;
        }

        /// How much later than `other` it began.
        double microsAfter(Span other) {
            return Duration.between(other.begin, begin).toNanos() / 1e3;
        }
    }

    /// Adds the steps in a node's flight recording.
    void read(Path recording, boolean isLeader) throws IOException {
        for (RecordedEvent event : RecordingFile.readAllEvents(recording)) {
            if (event.getEventType().getName().equals("jdk.MethodTrace")) {
                RecordedMethod method = event.getValue("method");
                String name = method.getType().getName() + "::" + method.getName();
                for (AppendStep step : AppendStep.values()) {
                    if (step.isOnLeader() == isLeader && step.method().equals(name)) {
                        add(step, new Span(pool(event), event.getStartTime(), event.getEndTime()));
                    }
                }
            }
        }
    }

    // The name of the thread without its addresses and numbers.
    private static String pool(RecordedEvent event) {
        return event.getThread().getJavaName().replaceAll("^.*]-|[-\\d]+$", "");
    }

    void add(AppendStep step, Span span) {
        of(step).put(span.begin(), span);
    }

    /// The steps of the append for which a caller waited during `call`: of each kind the first
    /// after its cause, so those of the faster follower.
    Map<AppendStep, Span> stepsOf(Span call) {
        Map<AppendStep, Span> steps = new EnumMap<>(AppendStep.class);
        for (AppendStep step : AppendStep.values()) {
            Optional<Span> cause =
                    step.cause().isEmpty() ? Optional.of(call) : step.cause().map(steps::get);
            cause.map(before -> of(step).ceilingEntry(before.begin()))
                    .filter(found -> found.getKey().isBefore(call.end()))
                    .ifPresent(found -> steps.put(step, found.getValue()));
        }
        return steps;
    }

    private NavigableMap<Instant, Span> of(AppendStep step) {
        return spans.computeIfAbsent(step, _ -> new TreeMap<>());
    }
}
