package proglog.torture;

import java.util.List;
import proglog.torture.progress.GrantedTime;
import proglog.torture.progress.Patience;
import proglog.torture.transactions.Harness;

/// Connects the transactional clients to the run. For many threads.
record RunHarness(ClientContext context, ViolationLog violations) implements Harness {

    @Override
    public long now() {
        return context.history().now();
    }

    @Override
    public Patience patience() {
        return context.patience();
    }

    @Override
    public boolean isOver() {
        return context.isOver();
    }

    // A partition has three replicas, in a cluster of any size. So has the coordinator's.
    @Override
    public List<Period> workingPeriods() {
        GrantedTime time = patience().time();
        return context.sickness().oneSickAtMost().stream()
                .map(period -> new Period(time.at(period.start()), time.at(period.end())))
                .toList();
    }

    @Override
    public void note(String event) {
        context.history().note(event);
    }

    @Override
    public void count(String figure) {
        context.figures().count(figure);
    }

    @Override
    public void raise(String figure, long value) {
        context.figures().raise(figure, value);
    }

    @Override
    public void violated(String promise, String evidence) {
        violations.add(promise, evidence);
    }
}
