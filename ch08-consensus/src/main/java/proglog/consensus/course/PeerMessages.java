package proglog.consensus.course;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerNetwork;
import proglog.consensus.engine.BytesMarshaller;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.wire.MessageBytes;

/// Carries Raft's messages between the nodes: each is a gRPC call with an empty response, before it
/// the addresses of its sender. Thread-safe.
///
/// Raft expects that messages get lost, so nothing is sent again here.
final class PeerMessages implements BindableService {

    private static final long PATIENCE_MILLIS = 2_000;
    private static final long BYTES_A_MILLI = 2_000; // of the slowest network that it works on

    // A node with an empty disk is fenced from services whose names begin like this.
    private static final String SERVICE = "proglog.consensus.course.Raft";

    private static final MethodDescriptor<byte[], byte[]> SEND =
            MethodDescriptor.<byte[], byte[]>newBuilder()
                    .setType(MethodType.UNARY)
                    .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Send"))
                    .setRequestMarshaller(BytesMarshaller.INSTANCE)
                    .setResponseMarshaller(BytesMarshaller.INSTANCE)
                    .build();

    private final ClusterNode self;
    private final PeerNetwork network;
    private final AddressBook addresses;
    private final RaftInputs inputs;
    private final BulkCalls bulk = new BulkCalls();

    /// @param inputs gets the messages of other nodes
    PeerMessages(ClusterNode self, PeerNetwork network, AddressBook addresses, RaftInputs inputs) {
        this.self = self;
        this.network = network;
        this.addresses = addresses;
        this.inputs = inputs;
    }

    /// Sends a message, unless [BulkCalls] drops it, and does not wait.
    void send(OutgoingMessage outgoing) {
        Optional<ClusterNode> to = addresses.find(outgoing.to());
        if (to.isPresent()) {
            bulk.admit(outgoing.to(), outgoing.message())
                    .ifPresent(ended -> call(to.get(), encode(outgoing.message()), ended));
        }
    }

    /// Whether there is a connection to the node `name`.
    boolean isConnected(String name) {
        return addresses
                .find(name)
                .filter(node -> network.channel(node.raftAddress()).isConnected())
                .isPresent();
    }

    private void call(ClusterNode node, byte[] message, Runnable ended) {
        PeerChannel channel = network.channel(node.raftAddress());
        long patienceMillis = PATIENCE_MILLIS + message.length / BYTES_A_MILLI;
        ClientCalls.asyncUnaryCall(
                channel.newCall(
                        SEND,
                        CallOptions.DEFAULT.withDeadlineAfter(
                                patienceMillis, TimeUnit.MILLISECONDS)),
                message,
                new Answer(channel, ended));
    }

    private byte[] encode(Message message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(self.raftAddress());
            out.writeUTF(self.rpcAddress());
            MessageBytes.write(message, out);
        } catch (IOException impossible) { // it is written to memory
            throw new IllegalStateException(impossible);
        }
        return bytes.toByteArray();
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(SEND, ServerCalls.asyncUnaryCall(this::receive))
                .build();
    }

    private void receive(byte[] bytes, StreamObserver<byte[]> response) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            String raftAddress = in.readUTF();
            String rpcAddress = in.readUTF();
            Message message = MessageBytes.read(in);
            addresses.heardFrom(new ClusterNode(message.from(), raftAddress, rpcAddress));
            inputs.add(raft -> raft.receive(message));
            response.onNext(new byte[0]);
            response.onCompleted();
        } catch (IOException e) { // of a later version
            response.onError(Status.UNIMPLEMENTED.withCause(e).asException());
        }
    }

    /// Gives up a connection that brings no responses: after a partition, TCP would wait as long
    /// again before it sends.
    private record Answer(PeerChannel channel, Runnable ended) implements StreamObserver<byte[]> {

        @Override
        public void onNext(byte[] nothing) {}

        @Override
        public void onError(Throwable failure) {
            ended.run();
            if (Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED
                    && channel.isConnected()) {
                channel.abandon();
            }
        }

        @Override
        public void onCompleted() {
            ended.run();
        }
    }
}
