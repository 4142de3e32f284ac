package proglog.named;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PositionRoomTest {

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
