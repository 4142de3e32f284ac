package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BrokerIdsTest {

    @Test
    void findsAnIdThatChangesAndReportsItOnce() {
        BrokerIds ids = new BrokerIds();
        ids.told("n1", "a", 1);
        ids.told("n1", "b", 2);
        ids.told("n2", "a", 1);
        assertThat(ids.violations()).isEmpty();

        ids.told("n2", "b", 3);
        ids.told("n2", "b", 3);

        assertThat(ids.violations())
                .extracting(Violation::evidence)
                .containsExactly("n2 tells the id 3 for b, which had the id 2");
    }
}
