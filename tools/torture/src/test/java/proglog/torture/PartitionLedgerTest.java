package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

/// A restored log must have what was acknowledged before its backup began.
final class PartitionLedgerTest {

    private static final Bytes BEFORE = Bytes.utf8("before");
    private static final Bytes AFTER = Bytes.utf8("after");

    private final PartitionLedger ledger = new PartitionLedger();
    private final PartitionLedger.Life life = ledger.created("orders");
    private PartitionLedger.Expected expected;

    @BeforeEach
    void beginABackupBetweenTwoAppends() {
        life.acknowledged(0, BEFORE);
        life.saved("group:billing", 1);
        expected = ledger.expected().getFirst();
        life.acknowledged(1, AFTER);
        life.saved("group:billing", 2);
    }

    @Test
    void whatCameLaterMayBeThereOrNot() {
        assertThat(expected.compare(List.of(BEFORE))).isEmpty();
        assertThat(expected.compare(List.of(BEFORE, AFTER, Bytes.utf8("in doubt")))).isEmpty();
        assertThat(expected.compare(Map.of("group:billing", 1L))).isEmpty();
        assertThat(expected.compare(Map.of("group:billing", 2L))).isEmpty();
    }

    @Test
    void findsARecordThatIsMissingOrDifferent() {
        assertThat(expected.compare(List.of()))
                .contains("orders has 0 records, and 1 were acknowledged before");
        assertThat(expected.compare(List.of(AFTER))).contains("orders has another record at 0");
        assertThat(expected.compare(List.of(BEFORE, BEFORE)))
                .contains("orders has another record at 1");
    }

    @Test
    void findsACommitThatIsMissingOrOlder() {
        assertThat(expected.compare(Map.of())).isPresent();
        assertThat(expected.compare(Map.of("group:billing", 0L))).isPresent();
    }

    @Test
    void expectsNothingOfALogThatIsDeletedMeanwhile() {
        assertThat(expected.exists()).isTrue();

        life.ends();
        var _ = ledger.created("orders");

        assertThat(expected.exists()).isFalse();
        assertThat(ledger.expected().getFirst().compare(List.of())).isEmpty();
    }
}
