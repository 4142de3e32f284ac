package proglog.consensus.rejoin;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.discovery.Member;
import proglog.discovery.Membership;

/// The calls between nodes about a node with an empty disk. Requests and responses are text.
enum RejoinCall {
    /// May the caller rejoin? The request is its name and Raft address, the response a
    /// [RejoinStatus].
    ASK,
    /// Is the called node free to vote, and can it store entries? It waits a little for that. The
    /// response is `true` or `false`.
    TAKES_PART;

    /// The response to [#ASK].
    enum RejoinStatus {
        /// The called node has an empty disk itself, and knows of no cluster.
        NO_CLUSTER,
        /// The called node is in a cluster, but cannot let the caller rejoin now: it may not lead.
        NOT_NOW,
        /// The caller has no vote in the cluster: the vote of its former disk, if any, is removed.
        ADMITTED
    }

    /// Must not begin like the engines' services: a fenced node answers these calls.
    static final String SERVICE = "proglog.admission.Nodes";

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration TAKES_PART_TIMEOUT = Duration.ofSeconds(3);

    /// Asks the node at `channel` whether `self` may rejoin; empty when it does not respond.
    static Optional<RejoinStatus> ask(Channel channel, ClusterNode self) {
        try {
            String request = self.name() + " " + self.raftAddress();
            return Optional.of(RejoinStatus.valueOf(ASK.call(channel, request, ASK_TIMEOUT)));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /// Asks the other `members` until one lets `self` rejoin; returns whether one did.
    static boolean isAdmitted(ClusterNode self, Membership members, PeerNetwork network) {
        return members.members().stream()
                .filter(member -> !member.name().equals(self.name()))
                .flatMap(member -> Optional.ofNullable(member.tags().get(Member.RAFT)).stream())
                .flatMap(address -> ask(network.channel(address), self).stream())
                .anyMatch(RejoinStatus.ADMITTED::equals);
    }

    /// Whether the node at `channel` is free to vote, as far as that can be known. Not while it is
    /// unreachable: an engine would only wait for it.
    static boolean takesPart(Channel channel) {
        try {
            return !TAKES_PART.call(channel, "", TAKES_PART_TIMEOUT).equals("false");
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode() != Status.Code.UNAVAILABLE;
        }
    }

    /// Creates the descriptor, which the caller keeps.
    MethodDescriptor<String, String> method() {
        return MethodDescriptor.<String, String>newBuilder()
                .setType(MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name()))
                .setRequestMarshaller(new Text())
                .setResponseMarshaller(new Text())
                .build();
    }

    String call(Channel channel, String request, Duration timeout) {
        return ClientCalls.blockingUnaryCall(
                channel,
                method(),
                CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
                request);
    }

    private static final class Text implements Marshaller<String> {

        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try (stream) {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
