package proglog.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import proglog.loadbalance.Proglog;
import proglog.torture.progress.Patience;

/// Runs all clients, each in its own thread. For one thread only.
final class ClientThreads implements AutoCloseable {

    private static final int WRITERS = 4;
    private static final int FRESH_READERS = 2;
    private static final int CONSUMERS = 3; // the library gives them to the followers in turn

    private final ClientContext context;
    private final List<Thread> finishing = new ArrayList<>();
    private final List<Thread> following = new ArrayList<>();
    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();

    private ClientThreads(ClientContext context) {
        this.context = context;
    }

    /// The work of a client until the run is over.
    interface Work {
        void run() throws IOException, InterruptedException;
    }

    /// Starts all clients.
    static ClientThreads start(ClientContext context, Proglog library, long seed, Timing timing) {
        long pauseMillis = timing.pause().toMillis();
        ClientThreads clients = new ClientThreads(context);
        Advances appends = context.expect("the writers", Patience.ELECTION);
        for (int number = 1; number <= WRITERS; number++) {
            Writer writer = Writer.of(number, seed, context);
            clients.start(
                    clients.finishing, "writer " + number, () -> writer.run(pauseMillis, appends));
        }
        for (int number = 1; number <= FRESH_READERS; number++) {
            LinearizableReader reader = new LinearizableReader(new Random(seed + number), context);
            clients.start(
                    clients.finishing, "reader " + number, () -> reader.run(10 * pauseMillis));
        }
        for (int node = 1; node <= context.connections().count(); node++) {
            TailingReader follower = TailingReader.ofNode(node, context);
            clients.start(clients.following, "follower of n" + node, () -> follower.run(() -> {}));
        }
        clients.startUsersOf(library, pauseMillis);
        return clients;
    }

    private void startUsersOf(Proglog library, long pauseMillis) {
        LibraryWriter writer = new LibraryWriter(library.log(), context);
        Advances appends = context.expect("the library's writer", Patience.ELECTION);
        start(finishing, appends.client(), () -> writer.run(pauseMillis, appends));
        for (int number = 1; number <= CONSUMERS; number++) {
            Advances records = context.expect("consumer " + number, Patience.FAILOVER);
            TailingReader consumer =
                    new TailingReader(records.client(), library::consumer, context);
            start(
                    following,
                    records.client(),
                    () -> consumer.run(() -> records.add(context.history().now())));
        }
    }

    /// Starts one more client, which ends by itself when the run is over.
    void add(String name, Work work) {
        start(finishing, name, work);
    }

    private void start(List<Thread> group, String name, Work work) {
        group.add(Thread.ofVirtual().name(name).start(() -> run(work)));
    }

    private void run(Work work) {
        try {
            work.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (Throwable failure) {
            failures.add(failure);
        }
    }

    /// Unexpected exceptions that ended a client.
    List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /// Lets writers and readers finish their current call, then stops all clients.
    void finish() throws InterruptedException {
        context.end();
        for (Thread thread : finishing) {
            thread.join();
        }
        for (Thread thread : following) {
            thread.interrupt();
            thread.join();
        }
    }

    @Override
    public void close() {
        context.end();
        finishing.forEach(Thread::interrupt);
        following.forEach(Thread::interrupt);
    }
}
