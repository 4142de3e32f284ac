package proglog.named;

import io.grpc.stub.StreamObserver;
import proglog.grpc.LogService;
import proglog.named.v1.Change;
import proglog.named.v1.NodeReport;
import proglog.named.v1.NodesGrpc;
import proglog.named.v1.Proposed;
import proglog.named.v1.ReportRequest;

/// Answers the other nodes' questions about named logs. For many threads.
final class NodesService extends NodesGrpc.NodesImplBase {

    private final Keeper keeper;
    private final CatalogueEditor editor;

    NodesService(Keeper keeper, CatalogueEditor editor) {
        this.keeper = keeper;
        this.editor = editor;
    }

    @Override
    public void report(ReportRequest request, StreamObserver<NodeReport> answers) {
        Calls.answer(answers, () -> keeper.report(request.getIsDetailed()));
    }

    @Override
    public void propose(Change change, StreamObserver<Proposed> answers) {
        Calls.answer(
                answers,
                () -> {
                    if (!change.hasPut() && !change.hasDelete()) {
                        throw new IllegalArgumentException("this node does not know such a change");
                    }
                    editor.propose(change, LogService.deadline());
                    return Proposed.getDefaultInstance();
                });
    }
}
