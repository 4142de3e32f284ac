package proglog.course.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.EngineKind;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.Steps;

/// Stage failover: a node that is told to stop fails no call, and one that is killed loses no
/// record.
public abstract class StoppingChecks extends DrainChecks {

    /// The reader's client.
    protected abstract Client client(ClientConfig config);

    /// The reader's class that calls [Launcher#run].
    protected abstract Class<?> main();

    /// The Raft on which the nodes are killed.
    protected abstract EngineKind engine();

    @Test
    @Tag("processes")
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // each wait has a shorter limit
    void threeProcessesLoseNothingWhenTheyAreKilled(@TempDir Path folder) {
        String advice =
                "./learn run 10 kills does the same, and keeps the nodes' files and output.";
        Steps run = new Steps();
        run.step("three processes start");
        try (Processes nodes = Processes.open(main(), Layout.onFreePorts(engine(), folder))) {
            for (Audit audit : Kills.run(nodes, this::client, 1, run::step)) {
                audit.examples().forEach(run::step);
                run.require(audit.isClean(), audit.summary() + ".", advice);
            }
        } catch (IOException e) {
            throw run.story("The run has ended early: " + e.getMessage(), advice, e.getCause());
        }
    }
}
