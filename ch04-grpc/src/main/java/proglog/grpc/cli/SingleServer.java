package proglog.grpc.cli;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import proglog.ConfirmedOffsets;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.grpc.NotPermittedException;
import proglog.grpc.RemoteLog;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;

/// The connection to one server. It retries nothing. Thread-safe.
record SingleServer(ManagedChannel channel, RemoteLog log) implements LogConnection {

    SingleServer(ManagedChannel channel) {
        this(channel, new RemoteLog(channel));
    }

    @Override
    public OffsetRange offsets() {
        OffsetRange own = log.offsets();
        if (!isReplica()) {
            return own;
        }
        try { // the node may be behind or cut off, and a linearizable read asks its leader
            return ConfirmedOffsets.of(log, Deadline.never());
        } catch (NotPermittedException denied) {
            throw denied;
        } catch (LogUnavailableException alone) {
            throw new LogUnavailableException(
                    "no leader has confirmed the end of the log; start the missing nodes, or call"
                            + " another one: "
                            + alone.getMessage(),
                    alone);
        }
    }

    // A node of a cluster lists its servers to every client that may read.
    private boolean isReplica() {
        try {
            var _ =
                    LogGrpc.newBlockingStub(channel)
                            .getServers(GetServersRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException failure) {
            Status.Code code = failure.getStatus().getCode();
            return code != Status.Code.UNIMPLEMENTED && code != Status.Code.PERMISSION_DENIED;
        }
    }

    @Override
    public Sender sender() {
        return new StreamSender(channel);
    }

    @Override
    public void close() {
        log.close();
        channel.shutdownNow();
    }
}
