package proglog.consensus;

import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What the groups of a [PeerNetwork] serve. Thread-safe.
///
/// A call names its group after its method, as in `log.v1.Log/Produce@orders`. A header would not
/// work: an older node would ignore the header, and route the call to the cluster's own group.
final class Groups extends HandlerRegistry {

    /// Stands for the cluster's own group.
    static final String NONE = "";

    private final Map<String, Services> services = new ConcurrentHashMap<>(); // by group
    private final Map<String, Function<PeerLink, PeerLink.Receiver>> receivers =
            new ConcurrentHashMap<>();

    // They are bound at the first call, which most of a node's groups never get.
    private static final class Services {

        private final List<BindableService> unbound = new ArrayList<>(); // guarded by this
        private final Map<String, ServerMethodDefinition<?, ?>> methods =
                new HashMap<>(); // the same

        synchronized void add(BindableService service) {
            unbound.add(service);
        }

        synchronized @Nullable ServerMethodDefinition<?, ?> find(String method) {
            while (!unbound.isEmpty()) {
                unbound.removeFirst()
                        .bindService()
                        .getMethods()
                        .forEach(one ->
                                methods.put(one.getMethodDescriptor().getFullMethodName(), one));
            }
            return methods.get(method);
        }
    }

    static <Q, A> MethodDescriptor<Q, A> inGroup(MethodDescriptor<Q, A> method, String group) {
        return group.equals(NONE)
                ? method
                : method.toBuilder().setFullMethodName(name(method, group)).build();
    }

    private static String name(MethodDescriptor<?, ?> method, String group) {
        return method.getFullMethodName() + "@" + group;
    }

    void serve(String group, BindableService service) {
        services.computeIfAbsent(group, _ -> new Services()).add(service);
    }

    void serveLinks(String group, Function<PeerLink, PeerLink.Receiver> served) {
        receivers.put(group, served);
    }

    /// The receiver of the frames of `group`; empty if the group is not served.
    Optional<Function<PeerLink, PeerLink.Receiver>> receivers(String group) {
        return Optional.ofNullable(receivers.get(group));
    }

    void remove(String group) {
        receivers.remove(group);
        services.remove(group);
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
            String method, @Nullable String authority) {
        int at = method.lastIndexOf('@');
        Services served = at < 0 ? null : services.get(method.substring(at + 1));
        return served == null ? null : served.find(method.substring(0, at));
    }
}
