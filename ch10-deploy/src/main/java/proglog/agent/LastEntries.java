package proglog.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.NodeFiles;
import proglog.consensus.jraft.NodeFiles.LastEntry;
import proglog.loadbalance.FanOut;
import proglog.topics.StoppedTopics;

/// Says where the logs of a stopped node end, so that an operator can compare nodes.
final class LastEntries {

    private LastEntries() {}

    /// A line for the default log of `node`, and one for each replica of a partition.
    static String of(ConsensusConfig node) throws IOException {
        List<Callable<String>> lines = new ArrayList<>();
        lines.add(() -> line("node '%s'".formatted(node.self().name()), node));
        for (ConsensusConfig replica : new StoppedTopics(node).replicas()) {
            lines.add(
                    () -> line("its " + node.directory().relativize(replica.directory()), replica));
        }
        return String.join(System.lineSeparator(), FanOut.onFiles(lines));
    }

    private static String line(String owner, ConsensusConfig log) throws IOException {
        LastEntry last = new NodeFiles(log.directory()).lastEntry(log);
        return "the last entry of %s has term %s and index %s"
                .formatted(owner, last.term(), last.index());
    }
}
