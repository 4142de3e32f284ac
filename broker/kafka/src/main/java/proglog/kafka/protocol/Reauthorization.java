package proglog.kafka.protocol;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import proglog.topics.access.ClusterAcl;

/// Authorizes a change of the catalogue against the state that it changes, as Kafka's controller
/// does. A handler requires a permission and then makes the change; when the node has caught up for
/// that change, the handler's last requirement and the client's log-in are checked again. So no
/// handler has to remember that. One thread uses it, for one request.
public final class Reauthorization {

    /// Whether the user of a connection still has the password with which it has logged in.
    public static final AttributeKey<BooleanSupplier> LOG_IN =
            AttributeKey.valueOf("proglog.log-in");

    private static final ScopedValue<Reauthorization> CURRENT = ScopedValue.newInstance();

    private final Channel channel;
    private Runnable requirement = () -> {};

    private Reauthorization(Channel channel) {
        this.channel = channel;
    }

    /// Runs `handler` for a request of the client on `channel`.
    public static <T> T around(Channel channel, Supplier<T> handler) {
        Reauthorization own = new Reauthorization(channel);
        return ScopedValue.where(CURRENT, own)
                .call(() -> ClusterAcl.whilePermitted(own::check, handler));
    }

    /// Runs `handler` for one item of the request. A change that it adds to a batch keeps the
    /// item's last requirement, whatever later items require.
    public static <T> T ofItem(Supplier<T> handler) {
        return onAnyThread(handler).get();
    }

    /// Returns `part` of the current request with requirements of its own, for any thread.
    public static <T> Supplier<T> onAnyThread(Supplier<T> part) {
        if (!CURRENT.isBound()) {
            return part;
        }
        Channel channel = CURRENT.get().channel;
        return () -> around(channel, part);
    }

    /// Runs `requirement`, which throws without the permission, now and before each change.
    static void require(Runnable requirement) {
        requirement.run();
        if (CURRENT.isBound()) {
            CURRENT.get().requirement = requirement;
        }
    }

    private void check() {
        BooleanSupplier isValid = channel.attr(LOG_IN).get();
        if (isValid != null && !isValid.getAsBoolean()) {
            throw Errors.CLUSTER_AUTHORIZATION_FAILED.exception(
                    "the user was deleted, or its password was changed");
        }
        requirement.run();
    }
}
