package proglog.bench.compare;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.bench.Scale;
import proglog.bench.compare.events.EventLoad;
import proglog.bench.compare.events.Profiler;
import proglog.bench.compare.others.ComparedSystem;

/// Keeps the warm nodes of a system under one load, so that a profiler can look at them.
///
/// @param time for each system and load
/// @param profiler profiles that time; without it, the user attaches a tool
/// @param err is told the process ids of the nodes
record Hold(Duration time, Optional<Profiler> profiler, PrintWriter err) {

    /// Does nothing unless `system` takes the load of this `name`.
    void run(ComparedSystem system, String name, ComparedLoad load, Scale scale)
            throws IOException, InterruptedException {
        List<EventLoad> events = EventLoads.among(List.of(name));
        if (EventLoads.all().containsKey(name) && system.events().isEmpty()) {
            return;
        }
        String systemName = system.info().name();
        err.printf("holding %s under %s: processes %s%n", systemName, name, system.processes());
        err.flush();
        if (profiler.isEmpty()) {
            repeat(system, load, scale);
        } else if (events.isEmpty()) {
            profiler.get().start(system.processes());
            repeat(system, load, scale);
            profiler.get().stop(system.processes(), systemName + "-" + name);
        } else {
            system.events()
                    .orElseThrow()
                    .profile(events.getFirst(), time, profiler.get(), systemName);
        }
    }

    private void repeat(ComparedSystem system, ComparedLoad load, Scale scale)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < time.toNanos()) {
            var _ = load.measure().of(system, scale);
        }
    }
}
