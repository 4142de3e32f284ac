package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;

/// A leader gets the answers to the calls of its present term, and no others.
final class CallNumbersTest {

    @ParameterizedTest
    @ValueSource(longs = {2, 1 << 19, 1 << 20, Long.MAX_VALUE})
    void passesOnlyTheAnswerToEntriesOfThisTerm(long term) {
        assertThat(CallNumbers.received(stored(term, entries(term)), term))
                .hasValue(stored(term, 7));
        assertThat(CallNumbers.received(stored(term, entries(term - 1)), term)).isEmpty();
    }

    @Test
    void passesOnlyTheAnswerToAChunkOfThisTerm() {
        assertThat(CallNumbers.received(written(chunk(3)), 3)).hasValue(written(7));
        assertThat(CallNumbers.received(written(chunk(2)), 3)).isEmpty();
    }

    @Test
    void passesAnAnswerThatTellsOfALaterTerm() {
        Message refusal = stored(4, entries(2));

        assertThat(CallNumbers.received(refusal, 3)).hasValue(refusal);
    }

    // The number that call 7 of a term has for a follower.
    private static long entries(long term) {
        Message call = new AppendEntries(term, "a", 0, 0, List.of(), 0, 7);
        return ((AppendEntries) CallNumbers.sent(call)).call();
    }

    private static long chunk(long term) {
        Message call =
                new InstallSnapshot(
                        term, "a", 5, 1, ServerStates.VOTERS, 0, Bytes.utf8("x"), false, 7);
        return ((InstallSnapshot) CallNumbers.sent(call)).call();
    }

    private static Message stored(long term, long call) {
        return new AppendEntries.Reply(term, "b", false, 0, call);
    }

    private static Message written(long call) {
        return new InstallSnapshot.Reply(3, "b", 5, 1, call);
    }
}
