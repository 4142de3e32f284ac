package proglog.course.client;

import static proglog.course.client.WatchedClient.AMPLE;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.Story;
import proglog.course.client.WatchedClient.Settings;
import proglog.course.client.WatchedClient.Stage;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Seeds;

/// Connects the reader's client to the clusters of a check.
abstract class ClientChecks extends ServerChecks {

    private static final int TRIES = 60;

    /// Whether a failed run is being shrunk. The result is then played again, and judged in full.
    volatile boolean isShrinking;

    /// The reader's client.
    protected abstract Client client(ClientConfig config);

    /// A client that has all the time it wants, for three servers of its own.
    final WatchedClient connect(Stage stage, String... seeds) {
        StubServers servers = new StubServers(3, false);
        networks.add(servers);
        var settings = new Settings(List.of(seeds), AMPLE, AMPLE.multipliedBy(2));
        return new WatchedClient(servers, stage, settings, this);
    }

    /// Like [Seeds#check], but plays all runs at once, since a client spends its time in pauses.
    final void sideBySide(int count, Consumer<Draws> script) throws Exception {
        for (int batch = 0; batch < Seeds.times(); batch++) {
            List<FutureTask<Draws>> runs = new ArrayList<>();
            for (int i = 1; i <= count; i++) {
                Draws draws = Draws.of((long) batch * count + i);
                runs.add(new FutureTask<>(() -> script.accept(draws), draws));
                Thread.startVirtualThread(runs.getLast());
            }
            for (int i = 1; i <= count; i++) {
                try {
                    runs.get(i - 1).get(); // each append has a bound
                } catch (ExecutionException failure) {
                    runs.forEach(run -> run.cancel(true));
                    if (!(failure.getCause() instanceof Story story)) {
                        throw failure.getCause() instanceof RuntimeException own ? own : failure;
                    }
                    if (!story.isStall()) {
                        Seeds seeds = Seeds.of(count).shrinkingAtMost(TRIES);
                        isShrinking = true;
                        Draws shortest = seeds.shortest(batch * count + i, script::accept);
                        isShrinking = false;
                        script.accept(shortest);
                    }
                    throw story;
                }
            }
        }
    }
}
