package proglog.course.exam;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AutoClose;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.course.RaftContract;

/// With an exam that commits every proposal.
final class GatedRaftTest extends RaftContract {

    @AutoClose
    private final ScheduledExecutorService exam = Executors.newSingleThreadScheduledExecutor();

    @SuppressWarnings("NullAway.Init") // the contract calls start before each test
    private GatedRaft gated;

    @Override
    protected Consensus<Long> start(StateMachine<Long> machine, Path folder) {
        gated =
                new GatedRaft(
                        ConsensusConfig.of(Engines.localNodes("a").getFirst(), folder), machine);
        var _ = exam.scheduleWithFixedDelay(this::commitAll, 0, 1, MILLISECONDS);
        return gated;
    }

    private void commitAll() {
        while (gated.hasProposal()) {
            gated.commit();
        }
    }

    @Override
    protected void endTerm() {
        gated.lead(3);
    }
}
