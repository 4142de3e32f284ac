package proglog.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The processor time of processes.
public final class ProcessorTime {

    private ProcessorTime() {}

    /// The total of these processes since their start, as far as the system reports it.
    public static Duration of(List<Long> processes) {
        return processes.stream()
                .map(ProcessHandle::of)
                .flatMap(Optional::stream)
                .map(process -> process.info().totalCpuDuration())
                .flatMap(Optional::stream)
                .reduce(Duration.ZERO, Duration::plus);
    }
}
