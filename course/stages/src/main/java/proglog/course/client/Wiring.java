package proglog.course.client;

import io.grpc.BindableService;
import java.util.function.Function;
import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.Log;

/// Builds one server of a cluster, at its first start and after each restart.
@FunctionalInterface
public interface Wiring {

    /// The server's gRPC service.
    ///
    /// @param local the server's own log, which outlives a restart
    /// @param engine starts Raft below a state machine
    BindableService service(Log local, Function<StateMachine<Long>, Consensus<Long>> engine);
}
