package proglog.kafka.produce;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PresenceTest {

    @Test
    void aConnectionWithVeryManyDoubtedRequestsIsClosed() {
        Presence presence = new Presence(0);

        assertThatIllegalStateException()
                .isThrownBy(() ->
                        IntStream.range(0, 1000)
                                .forEach(request -> presence.isRetrySince("app", 1, request)));
    }
}
