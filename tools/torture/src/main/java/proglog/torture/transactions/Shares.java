package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/// Finds the times in which a group has not shared the inputs: a partition has no reader or two, or
/// a member has none although it has subscribed, or one although it has not. Only the members' own
/// word counts, because the coordinator may believe that they know. For one thread only.
final class Shares {

    private OptionalLong since = OptionalLong.empty();

    /// The partitions of the inputs that a member says it has. Immutable.
    record Share(String member, boolean isSubscribed, Set<Integer> partitions) {

        @Override
        public String toString() {
            return "%s %s and reads %s"
                    .formatted(
                            member,
                            isSubscribed ? "has subscribed" : "has not subscribed",
                            new TreeSet<>(partitions));
        }
    }

    static boolean areRight(List<Share> shares) {
        return shares.stream().allMatch(one -> one.isSubscribed() != one.partitions().isEmpty())
                && shares.stream()
                        .flatMap(one -> one.partitions().stream())
                        .sorted()
                        .toList()
                        .equals(Topics.INPUTS.stream().map(TopicPartition::partition).toList());
    }

    /// Notes the `shares` at the time `now`, and returns for how long they have been wrong within
    /// one of the `working` periods.
    Duration see(List<Share> shares, long now, List<Harness.Period> working) {
        since = areRight(shares) ? OptionalLong.empty() : OptionalLong.of(since.orElse(now));
        return new Harness.Period(since.orElse(now), now).longestWithin(working);
    }
}
