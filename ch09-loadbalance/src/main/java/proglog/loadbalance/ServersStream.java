package proglog.loadbalance;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import proglog.cluster.v1.Server;
import proglog.cluster.v1.WatchServersResponse;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;

/// Sends one client the servers of the cluster, now and after each change, on a virtual thread of
/// its own.
///
/// Changes are not queued for a slow client: when it is ready again, it gets the current state.
final class ServersStream {

    private final Consensus<?> consensus;
    private final ServerCallStreamObserver<WatchServersResponse> answers;

    private ServersStream(
            Consensus<?> consensus, ServerCallStreamObserver<WatchServersResponse> answers) {
        this.consensus = consensus;
        this.answers = answers;
    }

    /// Sends the servers that `consensus` knows, until the call ends.
    static void start(
            Consensus<?> consensus, ServerCallStreamObserver<WatchServersResponse> answers) {
        ServersStream stream = new ServersStream(consensus, answers);
        Thread pump =
                Thread.ofVirtual().name("servers").unstarted(Context.current().wrap(stream::run));
        answers.setOnReadyHandler(() -> LockSupport.unpark(pump));
        answers.setOnCancelHandler(pump::interrupt);
        answers.setOnCloseHandler(pump::interrupt); // the server ended the call
        pump.start();
    }

    // The thread's entry point.
    private void run() {
        Thread pump = Thread.currentThread();
        try (var _ = consensus.listen(_ -> LockSupport.unpark(pump));
                var _ = consensus.watchNodes(() -> LockSupport.unpark(pump))) {
            pump();
        } catch (InterruptedException _) {
            // The call has ended.
        } catch (RuntimeException | Error failure) {
            if (!answers.isCancelled()) {
                // gRPC looks for a status among the causes of what onError gets. So it must not get
                // the failure itself.
                answers.onError(Status.UNKNOWN.withCause(failure).asRuntimeException());
            }
        }
    }

    private void pump() throws InterruptedException {
        Optional<WatchServersResponse> told = Optional.empty();
        while (true) {
            if (answers.isReady()) {
                WatchServersResponse now = now();
                if (!told.equals(Optional.of(now))) {
                    answers.onNext(now);
                    told = Optional.of(now);
                    continue;
                }
            }
            LockSupport.park(this); // returns at once after a change since now()
            if (Thread.interrupted() || answers.isCancelled()) {
                throw new InterruptedException();
            }
        }
    }

    private WatchServersResponse now() {
        List<ClusterNode> nodes = consensus.nodes(); // first: its wait may use up an unpark
        Leadership leadership = consensus.leadership();
        Optional<String> leader = leadership.leader().map(ClusterNode::name);
        WatchServersResponse.Builder said =
                WatchServersResponse.newBuilder().setTerm(leadership.term());
        for (ClusterNode node : nodes) {
            said.addServers(
                    Server.newBuilder()
                            .setId(node.name())
                            .setRpcAddr(node.rpcAddress())
                            .setIsLeader(leader.equals(Optional.of(node.name()))));
        }
        return said.build();
    }
}
