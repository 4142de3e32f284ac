package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.access.Need;

/// A request whose permission or log-in ends between its check and its change changes nothing.
final class ReauthorizationTest {

    private final AtomicBoolean hasPermission = new AtomicBoolean(true);
    private final AtomicBoolean hasPassword = new AtomicBoolean(true);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Authorizer rules =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return hasPermission.get();
                }

                @Override
                public long generation() {
                    return 0;
                }
            };

    private void create(LoneBroker broker, String topic, Runnable meanwhile) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        Caller caller = new Caller(new Subject("dave"), address, Optional.of(rules));
        var _ =
                Reauthorization.around(
                        channel,
                        () -> {
                            caller.require(Need.CREATE_TOPIC, topic);
                            meanwhile.run();
                            return broker.create(topic, Map.of());
                        });
    }

    @Test
    void checksAgainBeforeTheChange(@TempDir Path folder) throws IOException {
        channel.attr(Reauthorization.LOG_IN).set(hasPassword::get);
        try (LoneBroker broker = LoneBroker.start(folder)) {
            create(broker, "permitted", () -> {});
            assertThatThrownBy(() -> create(broker, "deleted", () -> hasPassword.set(false)))
                    .isInstanceOf(ClusterAuthorizationException.class);
            hasPassword.set(true);
            assertThatThrownBy(() -> create(broker, "revoked", () -> hasPermission.set(false)))
                    .isInstanceOf(TopicAuthorizationException.class);

            assertThat(broker.metadata().all()).containsOnlyKeys("permitted");
        }
    }
}
