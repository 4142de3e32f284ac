package proglog.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import proglog.Bytes;

/// States of server b in a cluster of a, b and c. Holds no state.
final class ServerStates {

    static final VoterSet VOTERS = VoterSet.of("a", "b", "c");

    /// Beyond 32 bits. As an int it is the highest, and the next number is the lowest.
    static final long FAR = 6_442_450_943L;

    /// For the message of a test with such numbers.
    static final String LARGE = "Terms and indexes need a long, and a Long needs equals";

    private ServerStates() {}

    /// In `term`, without a vote given; its log has an entry for each of `logTerms`.
    static ServerState inTerm(long term, long... logTerms) {
        return of(term, Snapshot.initial(VOTERS), logTerms);
    }

    /// The same with a snapshot before these entries, which ends at index 5 with term 2.
    static ServerState afterSnapshot(long term, long... logTerms) {
        return of(term, new Snapshot(5, 2, VOTERS, Bytes.EMPTY), logTerms);
    }

    /// In term `FAR + 1`, with a snapshot up to index `FAR` of term `FAR`, and so many entries of
    /// that term after it.
    static ServerState far(int entries) {
        return of(FAR + 1, new Snapshot(FAR, FAR, VOTERS, Bytes.EMPTY), times(entries, FAR));
    }

    static long[] times(int count, long term) {
        long[] terms = new long[count];
        Arrays.fill(terms, term);
        return terms;
    }

    private static ServerState of(long term, Snapshot snapshot, long... logTerms) {
        List<LogEntry> entries = entries(snapshot.lastIncludedIndex() + 1, logTerms);
        PersistentState stored = new PersistentState(term, ServerState.NOBODY, snapshot, entries);
        RaftConfig config = RaftConfig.DEFAULT;
        return new ServerState(
                "b",
                stored,
                config,
                new ElectionTimer(config.electionTimeoutMillis(), new SplittableRandom(1), 0));
    }

    /// Entries from index `first` on, one for each term.
    static List<LogEntry> entries(long first, long... terms) {
        List<LogEntry> entries = new ArrayList<>();
        for (long term : terms) {
            long index = first + entries.size();
            Bytes command = Bytes.utf8("command " + index + " of term " + term);
            entries.add(new LogEntry(index, term, new LogEntry.Command(command)));
        }
        return entries;
    }

    /// The terms of the entries after the snapshot.
    static List<Long> terms(EntryLog log) {
        List<Long> terms = new ArrayList<>();
        for (long index = log.snapshot().lastIncludedIndex() + 1;
                index <= log.lastIndex();
                index++) {
            terms.add(log.termAt(index));
        }
        return terms;
    }

    /// The only message that was sent. It must be for `server`, and wait for the disk.
    static Message answerTo(String server, ServerState state) {
        List<OutgoingMessage> messages = state.takeMessagesOnceStored();
        List<OutgoingMessage> early = state.takeMessages();
        if (!early.isEmpty()) {
            throw new AssertionError(
                    "b answers before its disk has what the answer promises, and a crash would"
                            + " break the promise. Use sendOnceStored for "
                            + early);
        }
        if (messages.size() != 1 || !messages.getFirst().to().equals(server)) {
            throw new AssertionError(
                    "b must send one answer, to %s, but sends %s".formatted(server, messages));
        }
        return messages.getFirst().message();
    }
}
