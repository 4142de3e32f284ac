package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.ClusterNode;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.JRaftConsensus;

@Tag("cluster")
final class MissedCatchUpTest {

    @Test
    void aNodeThatCaughtUpUnnoticedGetsItsVoteInAnIdleCluster(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, JRaftConsensus::engine, "a")) {
            cluster.append("one");
            TestNode a = cluster.leader();
            ClusterNode b = cluster.start("b").node();

            TestNode.get(addUnnoticed(a, b).exceptionally(_ -> null)); // an election may end it

            assertThat(a.consensus().nodes()).containsExactly(a.node(), b);
        }
    }

    // JRaft asks for the margin after it has begun to send entries, and before it waits for `added`
    // to catch up. The margin's lock holds JRaft there until `added` has stored all entries.
    private static CompletableFuture<Void> addUnnoticed(TestNode leader, ClusterNode added) {
        var node =
                (NodeImpl) NodeManager.getInstance().get("ours", JRaftOptions.peer(leader.node()));
        var calls = (PeerRpcClient) ((AbstractClientService) node.getRpcService()).getRpcClient();
        long last = node.getLastLogIndex();
        synchronized (((JRaftOptions) node.getOptions()).catchUpMargin()) {
            CompletableFuture<Void> change = leader.consensus().addVoter(added);
            Background.until(() -> calls.nextIndex(JRaftOptions.peer(added)) > last);
            return change;
        }
    }
}
