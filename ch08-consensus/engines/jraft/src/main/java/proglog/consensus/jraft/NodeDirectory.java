package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.consensus.ClusterNode;

/// The names and addresses of the nodes, by Raft address, which is all that JRaft knows. It is
/// replicated by commands of the engine's own. Thread-safe; one thread changes it.
///
///     | 128 | version: 1 | count: 4 bytes | per node: name, raft address, rpc address |
final class NodeDirectory {

    private static final int KIND = 128;
    private static final int VERSION = 1;

    private volatile Map<String, ClusterNode> noted = Map.of(); // by raft address
    private final Map<String, ClusterNode> founders; // until they are noted
    private volatile boolean areProposed; // the founders, in term 1; only ever becomes true

    NodeDirectory(Collection<ClusterNode> founders) {
        this.founders = byAddress(founders);
    }

    private static Map<String, ClusterNode> byAddress(Collection<ClusterNode> nodes) {
        Map<String, ClusterNode> found = new LinkedHashMap<>();
        nodes.forEach(node -> found.put(node.raftAddress(), node));
        return Map.copyOf(found);
    }

    /// Whether `command` is one of the engine's own.
    static boolean isNote(Bytes command) {
        return !command.isEmpty() && Byte.toUnsignedInt(command.byteAt(0)) >= KIND;
    }

    /// The command that notes `nodes`.
    static Bytes note(Collection<ClusterNode> nodes) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream target = new DataOutputStream(bytes)) {
            target.writeByte(KIND);
            target.writeByte(VERSION);
            target.writeInt(nodes.size());
            for (ClusterNode node : nodes) {
                target.writeUTF(node.name());
                target.writeUTF(node.raftAddress());
                target.writeUTF(node.rpcAddress());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static List<ClusterNode> nodes(Bytes note) {
        try (DataInputStream source =
                new DataInputStream(new ByteArrayInputStream(note.toByteArray()))) {
            int kind = source.readUnsignedByte();
            int version = source.readUnsignedByte();
            if (kind != KIND || version != VERSION) {
                throw new CorruptLogException(
                        "a note of kind %s, version %s is not known".formatted(kind, version));
            }
            List<ClusterNode> nodes = new ArrayList<>();
            for (int left = source.readInt(); left > 0; left--) {
                nodes.add(new ClusterNode(source.readUTF(), source.readUTF(), source.readUTF()));
            }
            return nodes;
        } catch (IOException broken) {
            throw new CorruptLogException("a note of nodes ends too early", broken);
        }
    }

    /// Adds the nodes in `note`. The former address of a moved node stays, since its vote may stay
    /// there for a while.
    void apply(Bytes note) {
        Map<String, ClusterNode> changed = new LinkedHashMap<>(noted);
        for (ClusterNode node : nodes(note)) {
            List<ClusterNode> former =
                    changed.values().stream()
                            .filter(other -> other.name().equals(node.name()))
                            .filter(other -> !other.raftAddress().equals(node.raftAddress()))
                            .toList();
            former.stream()
                    .limit(Math.max(0, former.size() - 1))
                    .forEach(other -> changed.remove(other.raftAddress()));
            changed.remove(node.raftAddress());
            changed.put(node.raftAddress(), node);
        }
        noted = Collections.unmodifiableMap(changed);
    }

    /// All noted nodes, as one command.
    Bytes snapshot() {
        return note(noted.values());
    }

    /// Replaces all noted nodes.
    void restore(Bytes snapshot) {
        noted = Map.of();
        apply(snapshot);
    }

    /// Whether `node` is noted with these addresses.
    boolean isNoted(ClusterNode node) {
        return node.equals(noted.get(node.raftAddress()));
    }

    /// The node at `peer`. If it is unknown, its address is its name.
    ClusterNode at(PeerId peer) {
        String address = peer.getEndpoint().toString();
        ClusterNode node = noted.get(address);
        return node != null
                ? node
                : founders.getOrDefault(address, new ClusterNode(address, address, ""));
    }

    /// The founders, which the caller notes in term 1.
    List<ClusterNode> takeFounders() {
        areProposed = true;
        return founders.values().stream().sorted(Comparator.comparing(ClusterNode::name)).toList();
    }

    /// Whether the leader of `term` has proposed to note the founders.
    boolean areFoundersProposed(long term) {
        return areProposed && term == 1;
    }

    /// The founders among `peers` that are not noted yet.
    List<ClusterNode> missing(Collection<PeerId> peers) {
        return peers.stream()
                .map(peer -> peer.getEndpoint().toString())
                .filter(address -> !noted.containsKey(address))
                .filter(founders::containsKey)
                .map(founders::get)
                .toList();
    }
}
