package proglog.raft;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/// The servers that vote: the paper's cluster configuration. Immutable.
///
/// Each server uses the latest configuration in its log, committed or not (thesis, section 4.1).
public final class VoterSet implements LogEntry.Content {

    /// The empty configuration of a server that joins a cluster later.
    public static final VoterSet NONE = new VoterSet(List.of());

    private final List<String> servers; // sorted, each once

    private VoterSet(List<String> servers) {
        this.servers = servers;
    }

    public static VoterSet of(String... servers) {
        return new VoterSet(List.copyOf(new TreeSet<>(List.of(servers))));
    }

    /// The servers, sorted.
    public List<String> servers() {
        return servers;
    }

    public boolean contains(String server) {
        return servers.contains(server);
    }

    VoterSet with(String server) {
        Set<String> more = new TreeSet<>(servers);
        more.add(server);
        return new VoterSet(List.copyOf(more));
    }

    VoterSet without(String server) {
        return new VoterSet(servers.stream().filter(voter -> !voter.equals(server)).toList());
    }

    /// Whether `some` holds more than half of the voters. Non-voters do not count.
    boolean isMajority(Set<String> some) {
        int count = 0;
        for (String server : servers) {
            if (some.contains(server)) {
                count++;
            }
        }
        return count > servers.size() / 2;
    }

    /// The highest number that a majority has reached, when `reached` says how far each voter is.
    long reachedByMajority(ToLongFunction<String> reached) {
        long[] ascending = new long[servers.size()];
        for (int i = 0; i < ascending.length; i++) {
            ascending[i] = reached.applyAsLong(servers.get(i));
        }
        Arrays.sort(ascending);
        return ascending[(ascending.length - 1) / 2];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VoterSet that && servers.equals(that.servers);
    }

    @Override
    public int hashCode() {
        return servers.hashCode();
    }

    @Override
    public String toString() {
        return String.join(" ", servers);
    }
}
