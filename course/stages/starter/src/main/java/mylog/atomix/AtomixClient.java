package mylog.atomix;

import io.atomix.primitive.PrimitiveType;
import io.atomix.protocols.raft.RaftClient;
import java.util.concurrent.CompletableFuture;
import proglog.course.consensus.LogSession;

/// A client session with the [MachineService] of an Atomix cluster (stage atomix-service).
public final class AtomixClient {

    public static CompletableFuture<LogSession> connect(
            RaftClient raft, PrimitiveType<?, ?, ?> type) {
        throw new UnsupportedOperationException("stage atomix-service");
    }
}
