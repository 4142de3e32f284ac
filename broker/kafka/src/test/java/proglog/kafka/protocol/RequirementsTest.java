package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.topics.cluster.CurrentMandate;

/// What [Reauthorization] checks again. [ReauthorizationTest] has it on a node.
final class RequirementsTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> checked = new ArrayList<>();

    private Runnable require(String permission) {
        Reauthorization.require(() -> checked.add(permission));
        return CurrentMandate.checkBeforeAChange();
    }

    @Test
    void eachItemOfARequestKeepsItsOwnRequirement() {
        List<Runnable> changes =
                Reauthorization.around(
                        channel,
                        () ->
                                List.of(
                                        Reauthorization.ofItem(() -> require("first")),
                                        Reauthorization.ofItem(() -> require("second"))));

        changes.forEach(Runnable::run);

        assertThat(checked).containsExactly("first", "second", "first", "second");
    }

    @Test
    void outsideARequestNothingIsCheckedAgain() {
        Reauthorization.ofItem(() -> require("once")).run();

        assertThat(checked).containsExactly("once");
    }

    @Test
    void aChangeNeedsThePasswordOfTheLogIn() {
        Runnable change = Reauthorization.around(channel, () -> require("any"));

        channel.attr(Reauthorization.LOG_IN).set(() -> false);

        assertThatThrownBy(change::run).hasMessageContaining("its password was changed");
    }
}
