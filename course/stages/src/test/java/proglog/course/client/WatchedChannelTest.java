package proglog.course.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.NameResolver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class WatchedChannelTest {

    @Test
    void closesOnlyAfterAResolverThatIsBusyInAnotherThread() throws Exception {
        var resolver = new BusyResolver();
        try (var cluster = ScriptedCluster.start(GivenService.wiring())) {
            var watched =
                    new WatchedChannel(cluster, _ -> resolver, WatchedChannel::roundRobin, true);
            Thread.ofPlatform().daemon().start(() -> watched.channel.getState(true));
            resolver.started.get(1, TimeUnit.MINUTES);
            var closed =
                    new FutureTask<>(() -> {
                        watched.close();
                        return resolver.isShutDown;
                    });

            Thread closing = Thread.ofPlatform().start(closed);
            WatchedChannel.eventually(
                    () -> closed.isDone() || closing.getState() == Thread.State.TIMED_WAITING);
            resolver.released.complete(null);

            assertThat(closed.get(1, TimeUnit.MINUTES)).as("the resolver is shut down").isTrue();
        }
    }

    private static final class BusyResolver extends NameResolver {
        final CompletableFuture<Void> started = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        volatile boolean isShutDown;

        @Override
        public String getServiceAuthority() {
            return "cluster";
        }

        @Override
        public void start(Listener2 listener) {
            started.complete(null);
            released.orTimeout(1, TimeUnit.MINUTES).join();
        }

        @Override
        public void shutdown() {
            isShutDown = true;
        }
    }
}
