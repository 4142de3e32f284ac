package proglog.consensus;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A change of the voters. Immutable.
sealed interface VoterChange {

    /// `node` becomes a voter, or remains a voter at a new address.
    record Add(ClusterNode node) implements VoterChange {}

    /// The node `name` is removed from the voters.
    record Remove(String name) implements VoterChange {}

    /// With three voters or fewer, a failed node remains a voter. It may come back, and removing it
    /// would not help: the remaining two voters could not tolerate another failure either way.
    int FEWEST = 3;

    /// The next change that is needed and not in `tried`. Nodes that left are removed first. Then
    /// live nodes that are not voters at their current address are added, unless they left. Then
    /// failed nodes are removed, but only while there are more than [#FEWEST] voters.
    ///
    /// @param self the leader, which never removes itself
    /// @param voters the current voters
    /// @param present the members that are alive
    /// @param left the names of members that left the cluster
    /// @param failed the names of members that failed
    /// @param tried the changes that were tried before
    static Optional<VoterChange> next(
            String self,
            List<ClusterNode> voters,
            Collection<ClusterNode> present,
            Set<String> left,
            Set<String> failed,
            Set<VoterChange> tried) {
        List<String> others =
                voters.stream().map(ClusterNode::name).filter(name -> !name.equals(self)).toList();
        Stream<VoterChange> leaving = others.stream().filter(left::contains).map(Remove::new);
        Stream<VoterChange> coming =
                present.stream()
                        .filter(node -> !voters.contains(node) && !left.contains(node.name()))
                        .map(Add::new);
        Stream<VoterChange> failing =
                others.stream()
                        .filter(name -> failed.contains(name) && voters.size() > FEWEST)
                        .map(Remove::new);
        return Stream.of(leaving, coming, failing)
                .flatMap(changes -> changes)
                .filter(change -> !tried.contains(change))
                .findFirst();
    }
}
