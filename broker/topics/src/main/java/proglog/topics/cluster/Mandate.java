package proglog.topics.cluster;

import io.grpc.Context;
import java.util.function.Supplier;

/// The permission by which the current thread changes the catalogue for a client.
///
/// A port authorizes a request by the rules that its node knows, which are old on a node that is
/// cut off. So the [CatalogueEditor] repeats the check when it has caught up, and the leader drops
/// a change whose check is older than the leader's rules. A node's own changes have no mandate.
public final class Mandate {

    private static final ScopedValue<Runnable> CHECK = ScopedValue.newInstance();

    private Mandate() {}

    /// Runs `work`; `check` throws if the client has lost its permission.
    public static <T> T under(Runnable check, Supplier<T> work) {
        return ScopedValue.where(CHECK, check).call(work::get);
    }

    /// The check of the current thread, which any thread may run later.
    static Runnable current() {
        return Context.current().wrap(CHECK.orElse(() -> {}));
    }

    static boolean isPresent() {
        return CHECK.isBound();
    }

    /// Throws unless the client has the permission by the rules that this node knows now.
    public static void check() {
        CHECK.orElse(() -> {}).run();
    }
}
