package proglog.security;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Which actions each method needs. Immutable.
final class AccessTable {

    private static final Access OPEN = new Access(List.of());
    private static final Access INSPECT = new Access(List.of(Action.INSPECT));
    private static final Access PRODUCE = new Access(List.of(Action.PRODUCE));
    private static final Access CONSUME = new Access(List.of(Action.CONSUME));
    // Producers and consumers both have to find the leader.
    private static final Access EITHER = new Access(List.of(Action.CONSUME, Action.PRODUCE));

    /// The methods of the log, and of the services that every server has.
    static final AccessTable STANDARD =
            new AccessTable(
                    Map.ofEntries(
                            Map.entry("log.v1.Log/Produce", PRODUCE),
                            Map.entry("log.v1.Log/ProduceStream", PRODUCE),
                            Map.entry("log.v1.Log/Consume", CONSUME),
                            Map.entry("log.v1.Log/ConsumeStream", CONSUME),
                            Map.entry("log.v1.Log/GetOffsets", CONSUME),
                            Map.entry("log.v1.Log/GetServers", EITHER),
                            // Open to all, because a health probe has no subject in the policy.
                            Map.entry("grpc.health.v1.Health/Check", OPEN),
                            Map.entry("grpc.health.v1.Health/Watch", OPEN),
                            Map.entry("grpc.health.v1.Health/List", OPEN),
                            Map.entry(
                                    "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
                                    INSPECT),
                            Map.entry(
                                    "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
                                    INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetTopChannels", INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetServers", INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetServer", INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetServerSockets", INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetChannel", INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetSubchannel", INSPECT),
                            Map.entry("grpc.channelz.v1.Channelz/GetSocket", INSPECT)));

    private final Map<String, Access> methods;

    private AccessTable(Map<String, Access> methods) {
        this.methods = methods;
    }

    /// A table with `more` methods. Each of them needs an action: only health is open.
    AccessTable with(Map<String, List<Action>> more) {
        Map<String, Access> all = new HashMap<>(methods);
        more.forEach((method, anyOf) -> {
            if (anyOf.isEmpty()) {
                throw new IllegalArgumentException(method + " has no action");
            }
            if (all.putIfAbsent(method, new Access(List.copyOf(anyOf))) != null) {
                throw new IllegalArgumentException(method + " is in the table already");
            }
        });
        return new AccessTable(Map.copyOf(all));
    }

    /// The access rule of `method`, such as `log.v1.Log/Produce`. Returns empty for an unlisted
    /// method, which is denied to everyone.
    Optional<Access> of(String method) {
        return Optional.ofNullable(methods.get(method)).map(Access::inCall);
    }
}
