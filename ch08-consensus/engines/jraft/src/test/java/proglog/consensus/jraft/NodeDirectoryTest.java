package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.consensus.ClusterNode;
import proglog.consensus.jraft.rpc.JRaftOptions;

/// Every node knows the same names for Raft's addresses.
final class NodeDirectoryTest {

    private static final ClusterNode A = new ClusterNode("a", "10.0.0.1:8402", "10.0.0.1:8400");
    private static final ClusterNode B = new ClusterNode("b", "10.0.0.2:8402", "10.0.0.2:8400");
    private static final ClusterNode MOVED = new ClusterNode("b", "10.0.0.9:8402", "10.0.0.9:8400");

    @Test
    void knowsFoundersUntilTheyAreNoted() {
        NodeDirectory nodeDirectory = new NodeDirectory(List.of(A, B));
        List<PeerId> peers = List.of(JRaftOptions.peer(A), JRaftOptions.peer(B));

        assertThat(nodeDirectory.at(JRaftOptions.peer(A))).isEqualTo(A);
        assertThat(nodeDirectory.missing(peers)).containsExactly(A, B);

        nodeDirectory.apply(NodeDirectory.note(List.of(A)));
        assertThat(nodeDirectory.missing(peers)).containsExactly(B);
        assertThat(nodeDirectory.isNoted(A)).isTrue();
        assertThat(nodeDirectory.isNoted(B)).isFalse();
    }

    @Test
    void namesAnUnknownNodeByItsAddress() {
        assertThat(new NodeDirectory(List.of()).at(JRaftOptions.peer(A)))
                .isEqualTo(new ClusterNode("10.0.0.1:8402", "10.0.0.1:8402", ""));
    }

    @Test
    void findsAMovedNodeByBothAddresses() {
        NodeDirectory nodeDirectory = new NodeDirectory(List.of());

        nodeDirectory.apply(NodeDirectory.note(List.of(A, B)));
        nodeDirectory.apply(NodeDirectory.note(List.of(MOVED)));

        assertThat(nodeDirectory.at(JRaftOptions.peer(B))).isEqualTo(B);
        assertThat(nodeDirectory.at(JRaftOptions.peer(MOVED))).isEqualTo(MOVED);
    }

    @Test
    void keepsOnlyOneFormerAddress() {
        NodeDirectory nodeDirectory = new NodeDirectory(List.of());

        for (int move = 0; move < 10; move++) {
            nodeDirectory.apply(
                    NodeDirectory.note(List.of(new ClusterNode("b", "10.0.0.2:" + move, ""))));
        }

        assertThat(nodeDirectory.snapshot())
                .isEqualTo(
                        NodeDirectory.note(
                                List.of(
                                        new ClusterNode("b", "10.0.0.2:8", ""),
                                        new ClusterNode("b", "10.0.0.2:9", ""))));
    }

    @Test
    void isRestoredFromASnapshot() {
        NodeDirectory nodeDirectory = new NodeDirectory(List.of());
        nodeDirectory.apply(NodeDirectory.note(List.of(A, B)));
        NodeDirectory other = new NodeDirectory(List.of());
        other.apply(NodeDirectory.note(List.of(MOVED)));

        other.restore(nodeDirectory.snapshot());

        assertThat(other.snapshot()).isEqualTo(nodeDirectory.snapshot());
        assertThat(other.isNoted(MOVED)).isFalse();
    }

    @Test
    void distinguishesItsCommandsFromTheMachines() {
        assertThat(NodeDirectory.isNote(NodeDirectory.note(List.of(A)))).isTrue();
        assertThat(NodeDirectory.isNote(Bytes.copyOf((byte) 127))).isFalse();
        assertThat(NodeDirectory.isNote(Bytes.EMPTY)).isFalse();
    }

    @Test
    void refusesAnUnknownNote() {
        assertThatThrownBy(() ->
                        new NodeDirectory(List.of()).apply(Bytes.copyOf((byte) 129, (byte) 1)))
                .isInstanceOf(CorruptLogException.class)
                .hasMessage("a note of kind 129, version 1 is not known");
    }
}
