package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import proglog.Bytes;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Measure;
import proglog.consensus.PeerNetwork;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.internals.PrivateMember;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.rpc.GroupResources;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.storage.DurableFiles;

/// Opens the files of a [JRaftNode] in order, and makes the node of them.
final class NodeOpener {

    private NodeOpener() {}

    /// Opens the node's files. The node joins its Raft group after [JRaftNode#start].
    ///
    /// @param foundedAt see [JRaftGroups#founder]
    static JRaftNode open(
            ConsensusConfig config,
            PeerNetwork network,
            GroupResources resources,
            Optional<String> foundedAt,
            Function<Bytes, Measure> measure)
            throws IOException {
        JRaftOptions.setSystemProperties();
        PrivateMember.requireAll();
        PeerId self = JRaftOptions.peer(config.self());
        if (foundedAt.isEmpty() || DirectoryOwner.isWritten(config.directory())) {
            new DirectoryOwner(network.clusterId(), config.self().name()).claim(config.directory());
        }
        if (!resources.isShared()) { // a killed `recover` may have renamed the owner's file
            DurableFiles.syncDirectory(config.directory());
        }
        RaftLog log = LogOpener.open(config, resources.isShared(), measure);
        try {
            JRaftOptions options = JRaftOptions.of(config, network, resources, log);
            StableStore votes = StableStore.open(config.directory());
            new OnlyVoter(log, votes, config.self()).resume(config.directory(), foundedAt);
            FirstTerm.prepare(config, log, votes);
            LockedNode node =
                    new LockedNode(
                            network.clusterId(),
                            self,
                            resources.isShared(),
                            options.quiescence(),
                            peer -> network.channel(peer.getEndpoint().toString()).patience());
            JRaftNode opened = new JRaftNode(node, options, network, log, votes, config);
            opened.serveOn(network);
            return opened;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }
}
