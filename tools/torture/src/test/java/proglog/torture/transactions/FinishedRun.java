package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import proglog.torture.progress.GrantedTime;
import proglog.torture.progress.Patience;

/// A run whose faults are over. It keeps only the `evidence` of violations.
record FinishedRun(List<String> evidence) implements Harness {
    @Override
    public long now() {
        return 0;
    }

    @Override
    public Patience patience() {
        return new Patience(new GrantedTime(System::nanoTime), Duration.ZERO);
    }

    @Override
    public boolean isOver() {
        return true;
    }

    @Override
    public List<Period> workingPeriods() {
        return List.of();
    }

    @Override
    public void note(String event) {}

    @Override
    public void count(String figure) {}

    @Override
    public void raise(String figure, long value) {}

    @Override
    public void violated(String promise, String found) {
        evidence.add(found);
    }
}
