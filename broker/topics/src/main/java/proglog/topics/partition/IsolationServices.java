package proglog.topics.partition;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.v1.GetOutcomesRequest;
import proglog.topics.v1.GetOutcomesResponse;
import proglog.topics.v1.OutcomesGrpc;

/// What a replica serves to other nodes about its transactions: the outcomes of records, and a
/// [CommittedLog] under the name [#COMMITTED]. Thread-safe.
public final class IsolationServices extends OutcomesGrpc.OutcomesImplBase {

    /// It has the methods of `log.v1.Log`. A node of an earlier version would ignore a flag in the
    /// call, but rejects a service that it does not know.
    public static final String COMMITTED = "named.v1.CommittedLog";

    private final PartitionTransactions transactions;

    public IsolationServices(PartitionTransactions transactions) {
        this.transactions = transactions;
    }

    @Override
    public void getOutcomes(
            GetOutcomesRequest request, StreamObserver<GetOutcomesResponse> responses) {
        var response = GetOutcomesResponse.newBuilder();
        for (long offset : request.getOffsetsList()) {
            switch (transactions.outcome(offset)) {
                case ABORTED -> response.addAborted(offset);
                case UNDECIDED -> response.addUndecided(offset);
                case COMMITTED -> {}
            }
        }
        transactions.committedEnd().ifPresent(response::setCommittedEnd);
        responses.onNext(response.build());
        responses.onCompleted();
    }

    /// The methods of `log` as the service [#COMMITTED].
    public static ServerServiceDefinition committed(ServerServiceDefinition log) {
        var service = ServerServiceDefinition.builder(COMMITTED);
        log.getMethods().forEach(method -> service.addMethod(committed(method)));
        return service.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> committed(
            ServerMethodDefinition<Q, A> method) {
        return ServerMethodDefinition.create(
                committed(method.getMethodDescriptor()), method.getServerCallHandler());
    }

    /// A channel on which the calls of `log.v1.Log` go to the service [#COMMITTED] of `replica`.
    public static Channel committed(Channel replica) {
        return ClientInterceptors.intercept(
                replica,
                new ClientInterceptor() {
                    @Override
                    public <Q, A> ClientCall<Q, A> interceptCall(
                            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                        return next.newCall(committed(method), options);
                    }
                });
    }

    private static <Q, A> MethodDescriptor<Q, A> committed(MethodDescriptor<Q, A> method) {
        String name = Objects.requireNonNull(method.getBareMethodName());
        return method.toBuilder().setFullMethodName(COMMITTED + "/" + name).build();
    }
}
