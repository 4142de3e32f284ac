package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.loadbalance.Message;

final class PartitionHistoryTest {

    private static final Message SURE = Message.of("sure");
    private static final Message PLAIN = Message.of("plain");
    private static final Message CONDITIONAL = Message.of("conditional");

    private final PartitionHistory history = new PartitionHistory("log");

    @BeforeEach
    void write() {
        history.acknowledged(SURE, 0);
        history.inDoubt(CONDITIONAL, Optional.of(1L));
        history.inDoubt(PLAIN, Optional.empty());
    }

    private List<String> broken(Message... log) {
        return history.check(List.of(log)).stream().map(Violation::promise).toList();
    }

    @Test
    void anAppendInDoubtMayBeThereOrNot() {
        assertThat(broken(SURE)).isEmpty();
        assertThat(broken(SURE, CONDITIONAL, PLAIN)).isEmpty();
    }

    @Test
    void findsRecordsThatAreLostDoubledForeignOrMisplaced() {
        assertThat(broken(PLAIN)).singleElement().asString().contains("loses");
        assertThat(broken(SURE, PLAIN, PLAIN)).singleElement().asString().contains("once");
        assertThat(broken(SURE, Message.of("inherited")))
                .singleElement()
                .asString()
                .contains("rejected");
        assertThat(broken(SURE, PLAIN, CONDITIONAL))
                .singleElement()
                .asString()
                .contains("its offset");
    }

    @Test
    void onlyAppendsInDoubtExplainARefusal() {
        assertThat(history.refused(3)).isEmpty();
        assertThat(history.refused(3)).isPresent();
        assertThat(history.refused(4)).isPresent();
    }
}
