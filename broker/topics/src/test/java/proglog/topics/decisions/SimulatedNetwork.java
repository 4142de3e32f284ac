package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MICROSECOND;
import static proglog.topics.decisions.Timeline.MILLISECOND;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// The links between the nodes. A link keeps its messages in order, and loses them while it is cut
/// in that direction. A message reaches only the process that ran when it was sent.
final class SimulatedNetwork {

    private static final class Link {
        private int cuts;
        private long extraNanos;
        private long lastArrival;
        private @Nullable SimulatedProcess lostFrom; // it was killed before it wrote the rest
    }

    private final Timeline time;
    private final SplittableRandom random;
    private final Link[][] links;

    SimulatedNetwork(Timeline time, SplittableRandom random, int nodes) {
        this.time = time;
        this.random = random;
        this.links = new Link[nodes][nodes];
        for (Link[] row : links) {
            Arrays.setAll(row, _ -> new Link());
        }
    }

    /// Runs `arrival` when the message has arrived and its receiver is running.
    void send(SimulatedProcess from, SimulatedProcess to, Runnable arrival) {
        Link link = links[from.index][to.index];
        if (link.cuts == 0) {
            long delay = from == to ? 0 : random.nextLong(100 * MICROSECOND, 2 * MILLISECOND);
            link.lastArrival = Math.max(link.lastArrival, time.now() + delay + link.extraNanos);
            to.cpu.after(
                    link.lastArrival - time.now(),
                    () -> {
                        link.lostFrom =
                                from.cpu.isKilled() && random.nextBoolean() ? from : link.lostFrom;
                        if (link.lostFrom != from) {
                            arrival.run();
                        }
                    });
        }
    }

    /// Like [#send], for a response: it shows that the other node is alive.
    void respond(SimulatedProcess from, SimulatedProcess to, Runnable arrival) {
        send(
                from,
                to,
                () -> {
                    to.peer(from.index).heardNanos = time.now();
                    arrival.run();
                });
    }

    boolean connects(int one, int other) {
        return links[one][other].cuts == 0 && links[other][one].cuts == 0;
    }

    /// Cuts the link in one direction, until the result is run.
    Runnable cut(int from, int to) {
        links[from][to].cuts++;
        return () -> links[from][to].cuts--;
    }

    /// Slows the link in one direction, until the result is run.
    Runnable delay(int from, int to, long nanos) {
        links[from][to].extraNanos += nanos;
        return () -> links[from][to].extraNanos -= nanos;
    }
}
