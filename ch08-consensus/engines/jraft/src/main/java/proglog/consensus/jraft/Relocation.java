package proglog.consensus.jraft;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.log.EntryCodec;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;

/// Moves a stopped cluster whose nodes will all have new addresses.
///
/// Raft knows its voters by their addresses, so no node would have a vote. But the node with the
/// newest log has every acknowledged record (section 5.4.1 of the Raft paper). It becomes the only
/// voter. The others keep their files, and become voters again when they join it.
public final class Relocation {

    private static final Comparator<End> BY_AGE =
            Comparator.comparingLong(End::term).thenComparingLong(End::index);

    private Relocation() {}

    /// The last entry of a node, and the number of voters in its configuration.
    private record End(ConsensusConfig node, long term, long index, int voters) {

        static End of(ConsensusConfig node) throws IOException {
            try (RaftLog log = new NodeFiles(node.directory()).open(node)) {
                long last = log.nextIndex() - 1;
                List<RaftEntry> changes = log.configurations();
                int voters =
                        changes.isEmpty()
                                ? 0
                                : EntryCodec.configuration(changes.getLast()).getConf().size();
                return new End(node, log.term(last), last, voters);
            }
        }
    }

    /// Moves the cluster of `nodes`, which are given with their new addresses. Fails without any
    /// change if only a minority of the voters has its data: acknowledged records could be lost. It
    /// may be repeated.
    public static void move(List<ConsensusConfig> nodes) throws IOException {
        List<End> ends = new ArrayList<>();
        for (ConsensusConfig node : nodes) {
            if (Files.isDirectory(node.directory())) { // or it was never started
                ends.add(End.of(node));
            }
        }
        Optional<End> newest = ends.stream().max(BY_AGE).filter(end -> end.index() > 0);
        if (newest.isEmpty()) {
            return; // there is no cluster yet
        }
        int voters = newest.get().voters();
        if (ends.size() * 2 <= voters) {
            throw new IOException(
                    "only %s of %s nodes have their data: acknowledged records could be lost"
                            .formatted(ends.size(), voters));
        }
        ConsensusConfig node = newest.get().node();
        NodeFiles files = new NodeFiles(node.directory());
        try (RaftLog log = files.open(node)) {
            var _ = files.becomeOnlyVoter(log, node.self());
        }
    }
}
