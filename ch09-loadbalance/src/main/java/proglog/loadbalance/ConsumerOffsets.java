package proglog.loadbalance;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import proglog.Deadline;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.SavePositionRequest;
import proglog.grpc.Failures;

/// The committed offsets of all consumers, for a cluster's operators. Thread-safe.
public final class ConsumerOffsets {

    /// The metadata in which an operator names the owner of a position, in UTF-8.
    public static final Metadata.Key<byte[]> OWNER =
            Metadata.Key.of("proglog-owner-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final long TIMEOUT_SECONDS = 10;

    private final Channel channel;

    /// @param channel that of a [Proglog]
    public ConsumerOffsets(Channel channel) {
        this.channel = channel;
    }

    /// `channel` for the calls about a position of `owner`.
    static Channel ofOwner(Channel channel, String owner) {
        Metadata headers = new Metadata();
        headers.put(OWNER, owner.getBytes(StandardCharsets.UTF_8));
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// All positions with their owners.
    public PositionList list() {
        return list(false);
    }

    /// The same, but in a partition it leaves out Kafka's consumer groups while they cannot be
    /// read, and the list's omission says why. It retries a call that fails.
    public PositionList listAvailable() {
        return new Attempts(Duration.ofSeconds(TIMEOUT_SECONDS))
                .make(Deadline.never(), until -> list(true));
    }

    private PositionList list(boolean acceptsOmission) {
        try {
            return PositionList.of(
                    calls().listPositions(
                                    ListPositionsRequest.newBuilder()
                                            .setAcceptsOmission(acceptsOmission)
                                            .build()));
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }

    /// Has the next consumer called `name` of the principal `owner` start at `offset`. With an
    /// empty `owner`, that holds for all principals. It needs an operator's permission.
    public void reset(String owner, String name, long offset) {
        new ConsumerOffsets(ofOwner(channel, owner)).reset(name, offset);
    }

    /// Has the next consumer called `name` of this client's principal start at `offset`.
    public void reset(String name, long offset) {
        try {
            var unused =
                    calls().savePosition(
                                    SavePositionRequest.newBuilder()
                                            .setName(name)
                                            .setOffset(offset)
                                            .build());
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        }
    }

    private ClusterGrpc.ClusterBlockingStub calls() {
        return ClusterGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
