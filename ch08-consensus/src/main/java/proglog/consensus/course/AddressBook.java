package proglog.consensus.course;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.raft.LogEntry;
import proglog.raft.PersistentState;
import proglog.raft.VoterSet;

/// The addresses of the nodes, of which Raft knows only the names. Thread-safe; Raft's thread
/// writes.
///
/// They are noted in Raft's log, by commands of our own, so that every node knows them after a
/// restart. Like the voters, the latest note in the log counts, committed or not.
final class AddressBook {

    private static final byte NOTE = (byte) 0x80; // other commands begin with a byte below it

    private final Map<String, ClusterNode> noted = new ConcurrentHashMap<>();
    private final Map<String, ClusterNode> latest = new ConcurrentHashMap<>(); // or heard since
    private long lastChange; // index of the last note, or configuration; by Raft's thread

    /// What a node knows when it starts.
    static AddressBook of(PersistentState stored) {
        AddressBook addresses = new AddressBook();
        addresses.learn(SnapshotData.note(stored.snapshot().data()));
        addresses.learn(stored.entries());
        return addresses;
    }

    /// The command that notes the addresses of `nodes`.
    static Bytes note(Collection<ClusterNode> nodes) {
        StringBuilder lines = new StringBuilder();
        for (ClusterNode node : nodes) {
            lines.append(node.name()).append('\n');
            lines.append(node.raftAddress()).append('\n');
            lines.append(node.rpcAddress()).append('\n');
        }
        byte[] text = Bytes.utf8(lines.toString()).toByteArray();
        byte[] command = new byte[1 + text.length];
        command[0] = NOTE;
        System.arraycopy(text, 0, command, 1, text.length);
        return Bytes.wrap(command);
    }

    static boolean isNote(Bytes command) {
        return !command.isEmpty() && command.byteAt(0) == NOTE;
    }

    /// Takes over a note.
    void learn(Bytes note) {
        List<String> lines = note.slice(1, note.length() - 1).toUtf8().lines().toList();
        for (int i = 0; i + 2 < lines.size(); i += 3) {
            ClusterNode node = new ClusterNode(lines.get(i), lines.get(i + 1), lines.get(i + 2));
            noted.put(node.name(), node);
            latest.put(node.name(), node);
        }
    }

    /// Takes over what new entries of the log note.
    void learn(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            lastChange = Math.min(lastChange, entry.index() - 1); // what was there is replaced
            if (entry.content() instanceof LogEntry.Command(Bytes command) && isNote(command)) {
                learn(command);
                lastChange = entry.index();
            } else if (entry.content() instanceof VoterSet) {
                lastChange = entry.index();
            }
        }
    }

    /// Whether the latest change of the voters, and of their addresses, is committed.
    boolean isSettled(long commitIndex) {
        return lastChange <= commitIndex;
    }

    /// A message came from `node`, perhaps from a new address: the response goes there.
    void heardFrom(ClusterNode node) {
        latest.put(node.name(), node);
    }

    /// Where the node `name` is, as far as this node knows.
    Optional<ClusterNode> find(String name) {
        return Optional.ofNullable(latest.get(name));
    }

    boolean isNoted(ClusterNode node) {
        return node.equals(noted.get(node.name()));
    }

    /// The voters with their noted addresses.
    List<ClusterNode> nodes(VoterSet voters) {
        return voters.servers().stream()
                .map(name -> noted.getOrDefault(name, new ClusterNode(name, "", "")))
                .toList();
    }

    /// A note of all noted addresses.
    Bytes toNote() {
        return note(noted.values());
    }

    /// The same with those of `node`. A node that joins learns all addresses by it: those of the
    /// founders are in no earlier entry.
    Bytes toNoteWith(ClusterNode node) {
        List<ClusterNode> all = new ArrayList<>(noted.values());
        all.removeIf(other -> other.name().equals(node.name()));
        all.add(node);
        return note(all);
    }
}
