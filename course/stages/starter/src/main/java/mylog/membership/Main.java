package mylog.membership;

import java.io.IOException;
import java.time.Duration;
import mylog.discovery.Gossip;
import proglog.course.GossipNode;
import proglog.course.discovery.Comparison;

/// `./learn run atomix-gossip` compares your SWIM with Atomix's.
public final class Main {

    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(4); // 200 ticks of 20 ms

    public static void main(String[] args) throws IOException, InterruptedException {
        GossipNode.Factory atomix =
                (name, port, seeds, tag) ->
                        AtomixGossip.start(name, port, seeds, tag, FAILURE_TIMEOUT);
        new Comparison(Main.class, Gossip::start, atomix).run(args);
    }
}
