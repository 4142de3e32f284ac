package mylog.membership;

import java.time.Duration;
import proglog.course.GossipNode;
import proglog.course.discovery.AtomixChecks;

/// Stage atomix-gossip: put Atomix behind the same interface.
final class Stage7fTest extends AtomixChecks {

    @Override
    protected GossipNode.Factory node(Duration failureTimeout) {
        return (name, port, seeds, tag) ->
                AtomixGossip.start(name, port, seeds, tag, failureTimeout);
    }
}
