package proglog.course.consensus;

import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.PrimitiveType;
import io.atomix.primitive.impl.DefaultPrimitiveTypeRegistry;
import io.atomix.primitive.partition.PartitionId;
import io.atomix.primitive.service.PrimitiveService;
import io.atomix.protocols.raft.RaftClient;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.protocol.RaftClientProtocol;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.storage.RaftStorage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Servers and clients of Atomix's Raft as it is shipped, on a network in memory. For one thread.
final class AtomixServers implements AutoCloseable {

    static final List<String> NAMES = List.of("a", "b", "c");

    /// These reach only each other. Across the cut a server's request vanishes, and a client's
    /// fails.
    final Set<String> cutOff = ConcurrentHashMap.newKeySet();

    /// The kinds of requests that have been sent, such as `command` and `query`.
    final Set<String> sent = ConcurrentHashMap.newKeySet();

    private final Map<String, RaftServer> servers = new TreeMap<>();
    private final List<RaftClient> clients = new ArrayList<>();
    private final Map<String, Function<Object, Object>> handlers =
            new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

    /// A type whose services `services` makes. Raft calls none of the other abstract methods.
    static PrimitiveType<?, ?, ?> type(
            Function<PrimitiveType<?, ?, ?>, PrimitiveService> services) {
        InvocationHandler type =
                (self, method, _) ->
                        switch (method.getName()) {
                            case "name", "toString" -> "log";
                            case "newService" -> services.apply((PrimitiveType<?, ?, ?>) self);
                            default -> InvocationHandler.invokeDefault(self, method);
                        };
        return proxy(PrimitiveType.class, type);
    }

    CompletableFuture<RaftServer> start(String name, Path folder, PrimitiveType<?, ?, ?> type) {
        var storage = RaftStorage.builder().withDirectory(folder.resolve(name).toFile());
        RaftServer server =
                RaftServer.builder(MemberId.from(name))
                        .withMembershipService(
                                proxy(ClusterMembershipService.class, (_, _, _) -> null))
                        .withProtocol(protocol(RaftServerProtocol.class, name))
                        .withPrimitiveTypes(new DefaultPrimitiveTypeRegistry(List.of(type)))
                        .withStorage(storage.withNamespace(RaftNamespaces.RAFT_STORAGE).build())
                        .withHeartbeatInterval(Duration.ofMillis(100))
                        .withElectionTimeout(Duration.ofMillis(500))
                        .build();
        servers.put(name, server);
        return server.bootstrap(NAMES.stream().map(MemberId::from).toList());
    }

    CompletableFuture<RaftClient> connect(String name) {
        clients.add(
                RaftClient.builder()
                        .withMemberId(MemberId.from(name))
                        .withPartitionId(PartitionId.from("mylog", 1))
                        .withProtocol(protocol(RaftClientProtocol.class, name))
                        .build());
        return clients.getLast().connect(reachable().map(MemberId::from).toList());
    }

    List<String> leaders() {
        return reachable()
                .filter(name -> Objects.requireNonNull(servers.get(name)).isLeader())
                .toList();
    }

    private Stream<String> reachable() {
        return NAMES.stream().filter(name -> !cutOff.contains(name));
    }

    private <T> T protocol(Class<T> side, String self) {
        return proxy(side, (_, method, arguments) -> call(self, method.getName(), arguments));
    }

    // For each kind of request, a protocol has a pair like vote(to, request), registerVoteHandler.
    @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"}) // a proxy returns its futures
    private @Nullable Object call(String self, String method, Object[] arguments) {
        if (method.matches("register.*Handler")) {
            handlers.put(self + method, (Function<Object, Object>) arguments[0]);
        }
        if (method.contains("register") || !(arguments[0] instanceof MemberId to)) {
            return null;
        }
        sent.add(method);
        boolean isCut = cutOff.contains(self) != cutOff.contains(to.id());
        if (isCut && NAMES.contains(self)) {
            return new CompletableFuture<>();
        }
        var handler = handlers.get(to.id() + "register" + method + "Handler");
        return isCut || handler == null
                ? CompletableFuture.failedFuture(new ConnectException(to.id()))
                : handler.apply(arguments[1]);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Override
    public void close() {
        handlers.clear();
        Stream.concat(
                        clients.stream().map(RaftClient::close),
                        servers.values().stream().map(RaftServer::shutdown))
                .forEach(end -> end.orTimeout(5, TimeUnit.SECONDS).exceptionally(_ -> null).join());
    }
}
