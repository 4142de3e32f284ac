package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.grpc.RejectedException;
import proglog.named.Replica.Values;

/// Released nodes and clients recognise these failures by their text, so the texts never change.
final class MatchedTextsTest {

    @Test
    void aRejectedBatchOfAnIdempotentProducerHasItsReleasedText() {
        Map.of(
                        Refusal.GAP, "the producer's batch does not follow its last one",
                        Refusal.OLD_EPOCH, "the producer has a later epoch",
                        Refusal.FORGOTTEN, "the log does not remember the producer")
                .forEach((refusal, text) -> {
                    assertThat(refusal.exception()).hasMessageContaining(text);
                    assertThat(Refusal.of(new IllegalArgumentException(text))).contains(refusal);
                });
    }

    @Test
    void aRejectedConditionalAppendHasItsReleasedText() {
        assertThat(Rejection.UNEXPECTED_END.exception()).hasMessage("the log may not end there");
    }

    @Test
    void aReasonCodeCountsWhateverTheTextSays() {
        assertThat(
                        Refusal.of(
                                new RejectedException(
                                        "PRODUCER_GAP", "the producer has a later epoch")))
                .contains(Refusal.GAP);
    }

    @Test
    void aCallWithoutANameHasItsReleasedText() {
        assertThat(catchThrowable(Calls.of(new Metadata())::requireName))
                .hasMessageContaining("names no log");
    }

    @Test
    void aCallToADeletedPartitionEndsWithItsReleasedText() {
        Calls call =
                new Calls(
                        "orders", Optional.of("1"), Values.PLAIN, Calls.Isolation.READ_UNCOMMITTED);

        Status status = Status.fromThrowable(catchThrowable(() -> call.require(Map.of())));

        assertThat(status.getDescription()).endsWith("was deleted");
    }
}
