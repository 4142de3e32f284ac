package proglog.topics.cluster;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import proglog.storage.SteadyTime;

/// What a node believes of the time at one moment, and how a [Poll] of the other nodes changes
/// that. It has no clock or thread. Immutable.
///
/// | the poll has                         | the time that is reached                          |
/// |--------------------------------------|---------------------------------------------------|
/// | the clocks of a majority             | the latest that a majority has reached            |
/// | a majority, but too few clocks in it | that of [SteadyTime]; also on a single node       |
/// | no majority                          | the last one, continued by the monotonic clock    |
///
/// The second case is that of nodes of an earlier version, which respond without a time. All times
/// are milliseconds since 1970.
///
/// @param own the belief in this node's clock alone, which a majority overrules
/// @param reachedMillis ages are measured up to this time; 0 until a majority has responded
/// @param stampMillis the time to store
/// @param agreedMillis the last time to store on which a majority of clocks had a say, continued
record ClusterTime(
        SteadyTime own, long reachedMillis, long stampMillis, OptionalLong agreedMillis) {

    /// What the other nodes have said at one moment.
    ///
    /// @param nodes the size of the cluster, with this node
    /// @param responses how many nodes have responded, with this node
    /// @param readings of the other nodes that have told their time
    record Poll(int nodes, int responses, List<ClockReading> readings) {

        int majority() {
            return nodes / 2 + 1;
        }
    }

    /// The belief of a node that starts when its clock shows `wallMillis`.
    static ClusterTime starting(SteadyTime stored, long wallMillis) {
        return new ClusterTime(
                stored, 0, Math.max(wallMillis, stored.trustedMillis()), OptionalLong.empty());
    }

    /// What this node tells the others, `elapsedMillis` later by the monotonic clock.
    ClockReading reading(long elapsedMillis, long wallMillis) {
        long expected =
                agreedMillis.isPresent()
                        ? agreedMillis.getAsLong() + elapsedMillis
                        : Math.max(wallMillis, own.trustedMillis() + elapsedMillis);
        return new ClockReading(wallMillis, expected);
    }

    /// The belief `elapsedMillis` later, when this node's clock shows `wallMillis`.
    ClusterTime after(long elapsedMillis, long wallMillis, Poll poll) {
        if (poll.nodes() > 1 && poll.readings().size() + 1 >= poll.majority()) {
            return byMajority(reading(elapsedMillis, wallMillis), poll);
        }
        if (poll.responses() >= poll.majority()) {
            SteadyTime steady = own.after(elapsedMillis, wallMillis);
            return new ClusterTime(
                    steady,
                    Math.min(wallMillis, steady.trustedMillis()),
                    Math.max(wallMillis, steady.trustedMillis()),
                    OptionalLong.empty());
        }
        return new ClusterTime(
                SteadyTime.of(own.trustedMillis() + elapsedMillis),
                reachedMillis == 0 ? 0 : reachedMillis + elapsedMillis,
                Math.max(wallMillis, reading(elapsedMillis, wallMillis).expectedMillis()),
                agreedMillis.stream().map(millis -> millis + elapsedMillis).findAny());
    }

    // A majority has reached `earliest`, and a majority has not passed `latest`. The two differ
    // if the nodes are even in number, or some are silent. Then the clock that has not jumped
    // decides, so that a jump ahead dates no record in the future.
    private static ClusterTime byMajority(ClockReading own, Poll poll) {
        long[] walls =
                LongStream.concat(
                                LongStream.of(own.wallMillis()),
                                poll.readings().stream().mapToLong(ClockReading::wallMillis))
                        .sorted()
                        .toArray();
        long earliest = walls[walls.length - poll.majority()];
        long latest = walls[poll.majority() - 1];
        long expected =
                poll.readings().stream()
                        .mapToLong(ClockReading::expectedMillis)
                        .reduce(own.expectedMillis(), Math::max);
        long stamp = Math.clamp(expected, earliest, latest);
        return new ClusterTime(SteadyTime.of(earliest), earliest, stamp, OptionalLong.of(stamp));
    }
}
