package proglog.bench.cluster;

import java.util.Optional;

/// The steps of an append with the engine `jraft`, in order. Each is a method that a thread calls.
enum AppendStep {
    CALL("begin the call", "proglog.grpc.StreamDrainer::interceptCall"),
    PROPOSE("propose", "proglog.grpc.LogService::produce"),
    NUMBER("give index and term", "com.alipay.sofa.jraft.core.NodeImpl::executeApplyingTasks"),
    SYNC("write and sync", "proglog.consensus.jraft.SegmentedLogStorage::appendEntries"),
    SEND("send the entry", "com.alipay.sofa.jraft.core.Replicator::continueSending"),
    FOLLOWER_QUEUE(
            "queue the entry", "com.alipay.sofa.jraft.storage.impl.LogManagerImpl::appendEntries"),
    FOLLOWER_SYNC("write and sync", SYNC.method),
    COUNT("count the answer", "com.alipay.sofa.jraft.core.Replicator::onAppendEntriesReturned"),
    APPLY("apply and answer", "proglog.consensus.jraft.JRaftStateMachine::onApply");

    private final String work;
    private final String method;

    AppendStep(String work, String method) {
        this.work = work;
        this.method = method;
    }

    /// As Flight Recorder's filter names it.
    String method() {
        return method;
    }

    boolean isOnLeader() {
        return this != FOLLOWER_QUEUE && this != FOLLOWER_SYNC;
    }

    /// The step that causes this one. The leader sends an entry while it syncs it.
    Optional<AppendStep> cause() {
        return switch (this) {
            case CALL -> Optional.empty();
            case PROPOSE -> Optional.of(CALL);
            case NUMBER -> Optional.of(PROPOSE);
            case SYNC, SEND -> Optional.of(NUMBER);
            case FOLLOWER_QUEUE -> Optional.of(SEND);
            case FOLLOWER_SYNC -> Optional.of(FOLLOWER_QUEUE);
            case COUNT -> Optional.of(FOLLOWER_SYNC);
            case APPLY -> Optional.of(COUNT);
        };
    }

    /// The node and its work, for people.
    String label() {
        return (isOnLeader() ? "leader: " : "follower: ") + work;
    }
}
