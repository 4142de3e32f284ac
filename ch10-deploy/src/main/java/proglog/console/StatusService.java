package proglog.console;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Supplier;
import proglog.console.v1.GetSettingsRequest;
import proglog.console.v1.GetSettingsResponse;
import proglog.console.v1.GetStatusRequest;
import proglog.console.v1.GetStatusResponse;
import proglog.console.v1.NodesGrpc;

/// Reports this node's status and settings to other nodes. Thread-safe.
final class StatusService extends NodesGrpc.NodesImplBase {

    private final Supplier<NodeStatus> self;
    private final List<SettingView> settings;
    private final ConsoleAddresses consoles;

    StatusService(
            Supplier<NodeStatus> self, List<SettingView> settings, ConsoleAddresses consoles) {
        this.self = self;
        this.settings = settings;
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
}
