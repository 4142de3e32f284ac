package proglog.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Network faults between nodes; clients still reach all nodes. For many threads.
final class PartitionFaults {

    private final TortureCluster cluster;

    PartitionFaults(TortureCluster cluster) {
        this.cluster = cluster;
    }

    /// Drops messages sent or received by `nodes`, or both.
    void cutOff(List<TortureNode> nodes, boolean sending, boolean receiving, Fault fault)
            throws IOException, InterruptedException {
        List<Link> links = new ArrayList<>();
        if (sending) {
            links.addAll(links(nodes, cluster.all()));
        }
        if (receiving) {
            links.addAll(links(cluster.all(), nodes));
        }
        cut(links, fault);
    }

    /// Separates `nodes` into two halves; the node in the middle of the list reaches both.
    void bridge(List<TortureNode> nodes, Fault fault) throws IOException, InterruptedException {
        List<TortureNode> left = nodes.subList(0, nodes.size() / 2);
        List<TortureNode> right = nodes.subList(nodes.size() / 2 + 1, nodes.size());
        cut(
                Stream.concat(links(left, right).stream(), links(right, left).stream()).toList(),
                fault);
    }

    /// One direction between the nodes with these numbers.
    private record Link(int from, int to) {}

    private static List<Link> links(List<TortureNode> senders, List<TortureNode> receivers) {
        return senders.stream()
                .flatMap(from -> receivers.stream().map(to -> new Link(from.number(), to.number())))
                .filter(link -> link.from() != link.to())
                .toList();
    }

    private void cut(List<Link> links, Fault fault) throws IOException, InterruptedException {
        fault.hold(
                () -> {
                    for (Link link : links) {
                        cluster.network().cut(link.from(), link.to());
                    }
                },
                () -> {
                    for (Link link : links) {
                        cluster.network().mend(link.from(), link.to());
                    }
                });
    }
}
