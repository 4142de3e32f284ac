package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.util.Endpoint;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Every member of JRaft and its Disruptor that the engine uses by reflection. No group starts
/// unless the libraries have all of them. Thread-safe.
public enum PrivateMember {
    // The parts of a node, which has no getters for them.
    FSM_CALLER(jraft("core.NodeImpl"), "FSMCaller fsmCaller"),
    LOG_MANAGER(jraft("core.NodeImpl"), "LogManager logManager"),
    READ_SERVICE(jraft("core.NodeImpl"), "ReadOnlyService readOnlyService"),
    REPLICATORS(jraft("core.NodeImpl"), "ReplicatorGroup replicatorGroup"),
    SNAPSHOT_EXECUTOR(jraft("core.NodeImpl"), "SnapshotExecutor snapshotExecutor"),

    // For LockedNode.
    TERM(jraft("core.NodeImpl"), "long currTerm"),
    ROLE(jraft("core.NodeImpl"), "State state"),
    ELECTION_TIMER(jraft("core.NodeImpl"), "RepeatedTimer electionTimer"),
    BECOME_LEADER(jraft("core.NodeImpl"), "void becomeLeader()"),
    CHECK_QUORUM(jraft("core.NodeImpl"), "void handleStepDownTimeout()"),
    LAST_CONTACT(jraft("ReplicatorGroup"), "long getLastRpcSendTimestamp(PeerId)"),
    IS_LOADING_SNAPSHOT(jraft("storage.snapshot.SnapshotExecutorImpl"), "boolean loadingSnapshot"),
    RESPONSE_POOL(jraft("rpc.impl.AbstractClientService"), "ThreadPoolExecutor rpcExecutor"),

    // For HeldEntries.
    LAST_SNAPSHOT(jraft("storage.impl.LogManagerImpl"), "LogId lastSnapshotId"),
    SNAPSHOT_LOG_MANAGER(jraft("storage.snapshot.SnapshotExecutorImpl"), "LogManager logManager"),
    SET_SNAPSHOT(jraft("storage.LogManager"), "void setSnapshot(SnapshotMeta)"),
    CLEAR_BUFFERED_LOGS(jraft("storage.LogManager"), "void clearBufferedLogs()"),

    // For FileReaders.
    FILE_READERS(jraft("storage.FileService"), "ConcurrentMap fileReaderMap"),

    // For ReplicatorPause.
    REPLICATOR_STATE(jraft("core.Replicator"), "State state"),
    CALLS_IN_FLIGHT(jraft("core.Replicator"), "ArrayDeque inflights"),
    PAUSE_TIMER(jraft("core.Replicator"), "ScheduledFuture blockTimer"),
    BEGIN_PAUSE(jraft("core.Replicator"), "void block(long, int)"),
    END_PAUSE(jraft("core.Replicator"), "void unBlockAndSendNow(ThreadId)"),

    // For OfferRenewal.
    REPLICATOR_OPTIONS(jraft("core.ReplicatorGroupImpl"), "ReplicatorOptions commonOptions"),
    REPLICATOR_CLIENT(jraft("option.ReplicatorOptions"), "RaftClientService raftRpcService"),
    CONNECT(jraft("rpc.ClientService"), "boolean connect(Endpoint)"),
    SNAPSHOT_READER(jraft("core.Replicator"), "SnapshotReader reader"),
    GIVE_UP_CALLS(jraft("core.Replicator"), "void resetInflights()"),

    // For SharedQueues, PooledQueue and SparseRing.
    APPLY_THREAD(jraft("core.FSMCallerImpl"), "Thread fsmThread"),
    READ_TIMER(
            jraft("core.ReadOnlyServiceImpl"), "ScheduledExecutorService scheduledExecutorService"),
    EVENT_RING(disruptor("BatchEventProcessor"), "DataProvider dataProvider"),
    EVENT_HANDLER(disruptor("BatchEventProcessor"), "EventHandler eventHandler"),
    EXCEPTION_HANDLER(disruptor("BatchEventProcessor"), "ExceptionHandler exceptionHandler"),
    RING_SLOTS(disruptor("RingBufferFields"), "Object[] entries"),
    // SparseRing sets this field, although it is final.
    RING_SEQUENCER(disruptor("RingBufferFields"), "Sequencer sequencer");

    // Finding does not throw: in an initializer, only the first caller would learn the reason.
    private static final Map<PrivateMember, AccessibleObject> FOUND =
            findAll(PrivateMember.class.getClassLoader());

    private final String className;
    private final String declaration;

    PrivateMember(String className, String declaration) {
        this.className = className;
        this.declaration = declaration;
    }

    private static String jraft(String name) {
        return "com.alipay.sofa.jraft." + name;
    }

    private static String disruptor(String name) {
        return "com.lmax.disruptor." + name;
    }

    /// Fails with an [IllegalStateException] that names each member that the libraries lack.
    public static void requireAll() {
        requireAll(FOUND);
    }

    static void requireAll(Map<PrivateMember, AccessibleObject> found) {
        List<PrivateMember> missing =
                Stream.of(values()).filter(member -> !found.containsKey(member)).toList();
        if (!missing.isEmpty()) {
            throw new IllegalStateException(
                    "the engine jraft does not support this version of JRaft or of the Disruptor: "
                            + "these members are missing or inaccessible: "
                            + missing);
        }
    }

    /// The members that `libraries` have. It initializes none of their classes.
    static Map<PrivateMember, AccessibleObject> findAll(ClassLoader libraries) {
        Map<PrivateMember, AccessibleObject> found = new EnumMap<>(PrivateMember.class);
        for (PrivateMember member : values()) {
            member.find(libraries).ifPresent(one -> found.put(member, one));
        }
        return found;
    }

    private Optional<AccessibleObject> find(ClassLoader libraries) {
        try {
            return Stream.of(candidates(Class.forName(className, false, libraries)))
                    .filter(member -> declaration.equals(declarationOf(member)))
                    .filter(AccessibleObject::trySetAccessible)
                    .findFirst();
        } catch (ClassNotFoundException | NoClassDefFoundError _) {
            return Optional.empty();
        }
    }

    private AccessibleObject[] candidates(Class<?> type) {
        return declaration.endsWith(")") ? type.getDeclaredMethods() : type.getDeclaredFields();
    }

    private static String declarationOf(AccessibleObject member) {
        if (member instanceof Field field) {
            return field.getType().getSimpleName() + " " + field.getName();
        }
        Method method = (Method) member;
        String name = method.getReturnType().getSimpleName() + " " + method.getName();
        return Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", name + "(", ")"));
    }

    private AccessibleObject member() {
        return Objects.requireNonNull(FOUND.get(this), declaration);
    }

    /// The value of this field in `owner`. In a started node, only [#PAUSE_TIMER] and
    /// [#SNAPSHOT_READER] may be null.
    Object get(Object owner) {
        try {
            return ((Field) member()).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + this, e);
        }
    }

    void set(Object owner, Object value) {
        try {
            ((Field) member()).set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot set " + this, e);
        }
    }

    /// Calls this method. A static one has no `owner`.
    void call(@Nullable Object owner, Object... arguments) {
        try {
            ((Method) member()).invoke(owner, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(this + " has failed", e);
        }
    }

    /// Defines a class of JRaft's package `util` from `classFile`, and sets its static `field`.
    /// Fails with a [LinkageError] if that class is loaded already.
    static void define(byte[] classFile, String field, Object value) {
        try {
            MethodHandles.privateLookupIn(Endpoint.class, MethodHandles.lookup())
                    .defineClass(classFile)
                    .getField(field)
                    .set(null, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot define a class of JRaft", e);
        }
    }

    /// Makes `owner` call `replacement`, with the arguments, instead of the `method` of this
    /// field's value. The field's type must be an interface.
    void override(Object owner, PrivateMember method, Consumer<Object[]> replacement) {
        overrideResult(
                owner,
                method,
                arguments -> {
                    replacement.accept(arguments);
                    return null;
                });
    }

    /// The same for a method with a result.
    void overrideResult(
            Object owner, PrivateMember method, Function<Object[], @Nullable Object> replacement) {
        Class<?> type = ((Field) member()).getType();
        Object value = get(owner);
        InvocationHandler handler =
                (_, called, arguments) -> {
                    try {
                        return called.equals(method.member())
                                ? replacement.apply(arguments)
                                : called.invoke(value, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        set(owner, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public String toString() {
        return "'%s' of %s".formatted(declaration, className);
    }
}
