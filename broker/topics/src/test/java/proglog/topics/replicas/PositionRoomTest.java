package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.topics.catalogue.Holder;

final class PositionRoomTest {

    private static final List<String> STORED =
            List.of("a\0owner=billing", "a\0owner=sink", "b\0owner=sink", "c\0owner=sink");

    @Test
    void aFullLogEvictsTheOldestIdleNameOfThePrincipalThatHasTheMost() {
        assertThat(PositionRoom.toEvict(STORED, Set.of(), "sink")).isEqualTo(STORED.get(1));
        assertThat(PositionRoom.toEvict(STORED, Set.of(), "billing")).isEqualTo(STORED.get(1));
    }

    @Test
    void aPrincipalEvictsNoPositionOfOneThatHasFewer() {
        Set<String> inUse = Set.copyOf(STORED.subList(1, 4));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PositionRoom.toEvict(STORED, inUse, "sink"))
                .withMessageContaining("the principal 'sink' has 3 of them");
        assertThat(PositionRoom.toEvict(STORED, inUse, "billing")).isEqualTo(STORED.getFirst());
    }

    @Test
    void aProgramThatMakesUpNamesLeavesRoomForOtherNamesAndOtherPrincipals() {
        Map<String, Integer> holders = new HashMap<>();
        for (int number = 0; number < 7500; number++) {
            holders.put("job-" + number, Holder.key("sink"));
        }

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PositionRoom.require(holders, Holder.of("sink", "job-7500")))
                .withMessageContainingAll("'job-#' of the principal 'sink'", "--delete");
        assertThatCode(
                        () -> {
                            PositionRoom.require(holders, Holder.of("sink", "billing-1"));
                            PositionRoom.require(holders, Holder.of("billing", "job-7500"));
                        })
                .doesNotThrowAnyException();
    }
}
