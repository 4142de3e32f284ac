package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.loadbalance.Message;

final class KafkaHistoryTest {

    private final KafkaHistory history = new KafkaHistory("kafka-0");

    private List<String> broken(Long... log) {
        return history.check(List.of(log)).stream().map(Violation::toString).toList();
    }

    private void send(long number, long offset) {
        history.acknowledged(number, offset);
        history.delivered(number, offset);
    }

    @Test
    void acceptsWhatWasSentAndDeliveredTwice() {
        send(0, 0);
        send(2, 1);
        history.delivered(2, 1);
        assertThat(broken(0L, 2L, 4L)).isEmpty();
    }

    @Test
    void findsARecordThatIsLostOrStoredTwice() {
        send(0, 0);
        send(2, 1);
        assertThat(broken(0L, 0L))
                .anyMatch(text -> text.contains("once and in order"))
                .anyMatch(text -> text.contains("loses no acknowledged record"));
    }

    @Test
    void findsARecordThatAReaderGetsChangedOrNotAtAll() {
        Message sent = KafkaRecords.message(2);
        history.read("same", 0, 2, Optional.of(sent));
        assertThat(broken(2L)).isEmpty();

        history.read("key", 0, 2, Optional.of(sent.withKey("other")));
        history.read(
                "headers", 0, 2, Optional.of(new Message(sent.key(), List.of(), sent.value())));
        history.read("neighbour", 0, 2, Optional.of(KafkaRecords.message(4)));
        history.read("missing", 0, 2, Optional.empty());

        assertThat(broken(2L)).hasSize(4).allMatch(text -> text.contains("that were sent"));
    }

    @Test
    void findsALostCommitAndARecordThatTheGroupHasSkipped() {
        history.acknowledged(0, 0);
        history.wasTold(1, 0);
        assertThat(broken(0L))
                .anyMatch(text -> text.contains("commit is not lost"))
                .anyMatch(text -> text.contains("gets every record"));
    }
}
