package proglog.console;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Supplier;
import proglog.console.v1.GetRejectionsRequest;
import proglog.console.v1.GetRejectionsResponse;
import proglog.console.v1.GetSettingsRequest;
import proglog.console.v1.GetSettingsResponse;
import proglog.console.v1.GetStatusRequest;
import proglog.console.v1.GetStatusResponse;
import proglog.console.v1.NodesGrpc;
import proglog.kafka.RejectedRequests;

/// Reports this node's status, settings and rejections to other nodes. Thread-safe.
final class StatusService extends NodesGrpc.NodesImplBase {

    private final Supplier<NodeStatus> self;
    private final List<SettingView> settings;
    private final Supplier<List<RejectedRequests>> rejections;
    private final ConsoleAddresses consoles;

    StatusService(
            Supplier<NodeStatus> self,
            List<SettingView> settings,
            Supplier<List<RejectedRequests>> rejections,
            ConsoleAddresses consoles) {
        this.self = self;
        this.settings = settings;
        this.rejections = rejections;
        this.consoles = consoles;
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusResponse> observer) {
        consoles.add(request.getConsole());
        observer.onNext(StatusCodec.encode(self.get()));
        observer.onCompleted();
    }

    @Override
    public void getSettings(
            GetSettingsRequest request, StreamObserver<GetSettingsResponse> observer) {
        observer.onNext(StatusCodec.encode(settings));
        observer.onCompleted();
    }

    @Override
    public void getRejections(
            GetRejectionsRequest request, StreamObserver<GetRejectionsResponse> observer) {
        var all = rejections.get().stream().map(StatusCodec::encode).toList();
        observer.onNext(GetRejectionsResponse.newBuilder().addAllRejections(all).build());
        observer.onCompleted();
    }
}
