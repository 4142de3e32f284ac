package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// One log explains what clients saw, or it does not.
final class ClientHistoryTest {

    private final ClientHistory history = new ClientHistory();

    @Test
    void requestsAtTheSameTimeMayComeInAnyOrder() {
        int first = history.beginAppend();
        int second = history.beginAppend();
        long read = history.beginRead();
        append(second, 0);
        append(first, 1);

        assertThatCode(() -> history.answerRead(read, 0)).doesNotThrowAnyException();
    }

    @Test
    void aReadSeesWhatWasAnsweredBeforeItBegan() {
        append(history.beginAppend(), 0);
        long read = history.beginRead();

        assertThatThrownBy(() -> history.answerRead(read, 0))
                .isInstanceOf(PropertyViolation.class)
                .hasMessage(
                        "A client reads a log of 0 values, and a longer one was seen before it"
                                + " asked.");
    }

    @Test
    void aReadSeesWhatAnotherReadHasSeen() {
        history.appended(history.beginAppend(), 0); // no client was told
        history.answerRead(history.beginRead(), 1);
        long later = history.beginRead();

        assertThatThrownBy(() -> history.answerRead(later, 0))
                .isInstanceOf(PropertyViolation.class);
    }

    @Test
    void aValueComesAfterWhatWasAnsweredBeforeItWasAppended() {
        append(history.beginAppend(), 1);
        int later = history.beginAppend();

        assertThatThrownBy(() -> history.appended(later, 0)).isInstanceOf(PropertyViolation.class);
    }

    @Test
    void whatWasRefusedIsNotInTheLog() {
        int value = history.beginAppend();
        history.refuseAppend(value);

        assertThatThrownBy(() -> history.appended(value, 0)).isInstanceOf(PropertyViolation.class);
    }

    private void append(int value, long offset) {
        history.appended(value, offset);
        history.answerAppend(offset);
    }
}
