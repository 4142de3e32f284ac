package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.log.LogEnd;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.ReadActivity;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Mailbox;

/// Serves the Raft requests of other nodes. JRaft's requests for administration are not available.
/// Thread-safe.
public final class PeerRpcServer implements BindableService, AutoCloseable {

    static final Message NOT_SERVED = error(RaftError.ENOENT, "this node is not in that group");
    private static final Message BUSY = error(RaftError.EBUSY, "too many requests are queued");

    private final LockedNode node;
    private final RaftLog log;
    private final GroupResources resources;
    private final Mailbox heartbeats; // and read requests
    private final Map<String, RpcProcessor<?>> processors;
    private final Function<Message, Optional<String>> refusals;
    private final Set<InboundConnection> connections = ConcurrentHashMap.newKeySet();

    private volatile Runnable leaveControl = () -> {}; // set once, by serveOn

    /// @param refusals says why a request must not reach JRaft
    public PeerRpcServer(
            LockedNode node,
            RaftLog log,
            GroupResources resources,
            Function<Message, Optional<String>> refusals) {
        Executor executor = GroupThreads.BLOCKING;
        this.node = node;
        this.log = log;
        this.resources = resources;
        this.heartbeats = resources.mailbox();
        this.refusals = refusals;
        this.processors =
                Stream.of(
                                new PingRequestProcessor(executor),
                                new VoteRequestProcessor(executor, log),
                                new AppendEntriesRequestProcessor(heartbeats),
                                new ReadIndexRequestProcessor(heartbeats),
                                new TimeoutNowRequestProcessor(executor),
                                new InstallSnapshotRequestProcessor(executor),
                                new GetFileRequestProcessor(executor))
                        .collect(Collectors.toMap(PeerRpcServer::name, Function.identity()));
    }

    /// Serves the requests that arrive on the group's streams, links and control streams.
    public void serveOn(PeerNetwork network) {
        network.serve(this);
        network.serveLinks(link -> InboundLink.begin(this, link, node.getGroupId()));
        if (resources.isShared()) {
            resources
                    .control()
                    .ifPresent(control ->
                            leaveControl = control.serve(node.getGroupId(), this::handle));
        }
    }

    // A processor names the class of its requests, which is nested in RpcRequests.
    private static String name(RpcProcessor<?> processor) {
        String type = processor.interest();
        return type.substring(type.lastIndexOf('$') + 1);
    }

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder("proglog.consensus.Raft");
        if (!resources.isShared()) {
            resources
                    .control()
                    .ifPresent(control ->
                            service.addMethod(
                                    ControlBatch.METHOD,
                                    ServerCalls.asyncBidiStreamingCall(control::accept)));
        }
        return service.addMethod(
                        RpcFrame.APPEND,
                        ServerCalls.asyncBidiStreamingCall(
                                responses -> InboundStream.begin(this, responses)))
                .addMethod(
                        RpcFrame.CONTROL,
                        ServerCalls.asyncBidiStreamingCall(
                                responses -> InboundStream.begin(this, responses)))
                .build();
    }

    /// Handles any request but one with entries or a probe. It does not wait for JRaft.
    @SuppressWarnings("unchecked") // the map's key is the type of message that a processor takes
    void handle(RpcFrame request, Consumer<Message> respond) {
        var processor = (RpcProcessor<Message>) processors.get(request.name());
        if (processor == null) {
            respond.accept(error(RaftError.EINVAL, request.name() + " is not a request"));
            return;
        }
        Executor executor = Objects.requireNonNullElse(processor.executor(), GroupThreads.BLOCKING);
        RpcContext context =
                new Responder(resources.throttle().delayingSnapshots(respond), Optional.empty());
        rejection(request.message())
                .or(() -> overload(heartbeats))
                .ifPresentOrElse(
                        respond,
                        () ->
                                executor.execute(
                                        () -> processor.handleRequest(context, request.message())));
    }

    /// Runs `handling` of `entries` on this thread, if JRaft only has to queue them: JRaft's lock
    /// is free, and it neither stores a new term nor reads an old entry. Returns whether `handling`
    /// ran.
    boolean tryAtOnce(AppendEntriesRequest entries, Runnable handling) {
        LogEnd end = log.end();
        boolean hasFingerprint = entries.getEntriesCount() == 0 && !entries.getData().isEmpty();
        return !hasFingerprint
                && entries.getTerm() == end.term()
                && entries.getPrevLogIndex() >= end.nextIndex() - 1
                && node.tryAsFollower(handling);
    }

    /// The response to `request`, if this node rejects it.
    Optional<Message> rejection(Message request) {
        return refusals.apply(request).map(why -> error(RaftError.EBUSY, why));
    }

    /// The response to a further request, if `mailbox` is full.
    static Optional<Message> overload(Mailbox mailbox) {
        return mailbox.size() < JRaftOptions.QUEUE ? Optional.empty() : Optional.of(BUSY);
    }

    private static Message error(RaftError code, String why) {
        return ErrorResponse.newBuilder().setErrorCode(code.getNumber()).setErrorMsg(why).build();
    }

    ReadActivity readActivity() {
        return log.readActivity();
    }

    GroupResources resources() {
        return resources;
    }

    void begun(InboundConnection connection) {
        connections.add(connection);
    }

    void ended(InboundConnection connection) {
        connections.remove(connection);
    }

    @Override
    public void close() {
        connections.forEach(InboundConnection::close);
        leaveControl.run();
    }
}
