package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.atomix.utils.serializer.Namespace;
import io.atomix.utils.serializer.Serializer;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

/// What Atomix's encoding accepts.
final class RaftMessagingTest {

    /// Kryo creates objects of any class on the class path, unless told not to.
    @Test
    void refusesAClassThatIsNotRegistered() {
        byte[] message =
                Serializer.using(Namespace.builder().setRegistrationRequired(false).build())
                        .encode(new BitSet());

        assertThatThrownBy(() -> RaftMessaging.SERIALIZER.decode(message))
                .hasMessageContaining("not registered");
    }
}
