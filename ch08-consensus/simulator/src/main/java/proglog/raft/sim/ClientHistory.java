package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;

/// What clients asked and were told, and whether one log explains it: linearizability. Not
/// thread-safe.
///
/// In general that takes a search for an order of all requests. Here the responses tell the order,
/// so each request gets a number:
///
/// ```text
///   an append whose value is at offset n    2n + 1    it makes a log of n values one of n + 1
///   a read that finds n values              2n        it stands between two appends
/// ```
///
/// One log explains everything if no request has a lower number than a request that was answered
/// before it began. So the highest number answered so far is enough to check a request.
final class ClientHistory {

    private enum Fate {
        UNKNOWN,
        IN_THE_LOG,
        REFUSED
    }

    private final List<Long> floors =
            new ArrayList<>(); // by value: the highest number at its begin
    private final List<Fate> fates = new ArrayList<>(); // by value
    private long highest; // number that was answered
    private long committedIndex; // the highest that any server has applied

    /// A client appends. Returns the value, which no other request has.
    int beginAppend() {
        floors.add(highest);
        fates.add(Fate.UNKNOWN);
        return floors.size() - 1;
    }

    /// The value is in the log, whatever the client is told.
    void appended(int value, long offset) {
        check(value, Fate.IN_THE_LOG);
        if (number(offset) < floors.get(value)) {
            throw new PropertyViolation(
                    RaftProperty.LINEARIZABILITY,
                    "v%s gets offset %s, and a client had seen a longer log before it was appended."
                            .formatted(value, offset));
        }
    }

    /// The client is told the offset of its value.
    void answerAppend(long offset) {
        highest = Math.max(highest, number(offset));
    }

    /// The client is told that its value is not in the log and never will be.
    void refuseAppend(int value) {
        check(value, Fate.REFUSED);
    }

    private void check(int value, Fate fate) {
        if (fates.set(value, fate) != Fate.UNKNOWN) {
            throw new PropertyViolation(
                    RaftProperty.LINEARIZABILITY,
                    "v%s is in the log more than once, or though its client was told that it is not."
                            .formatted(value));
        }
    }

    /// A client reads. Returns the number that its response must reach.
    long beginRead() {
        return highest;
    }

    /// A server has applied the entry at `index`.
    void committed(long index) {
        committedIndex = Math.max(committedIndex, index);
    }

    /// The index that a read which begins now must wait for.
    long committedIndex() {
        return committedIndex;
    }

    /// A leader confirms a read. One that leaves out a committed entry is wrong, also if that entry
    /// happens to have no value that a client was told of.
    void confirmRead(long committedBefore, long readIndex) {
        if (readIndex < committedBefore) {
            throw new PropertyViolation(
                    RaftProperty.LINEARIZABILITY,
                    "A read is confirmed with index %s, and index %s was committed before it began."
                            .formatted(readIndex, committedBefore));
        }
    }

    /// The client is told how many values there are.
    void answerRead(long floor, int values) {
        if (2L * values < floor) {
            throw new PropertyViolation(
                    RaftProperty.LINEARIZABILITY,
                    "A client reads a log of %s values, and a longer one was seen before it asked."
                            .formatted(values));
        }
        highest = Math.max(highest, 2L * values);
    }

    private static long number(long offset) {
        return 2 * offset + 1;
    }
}
