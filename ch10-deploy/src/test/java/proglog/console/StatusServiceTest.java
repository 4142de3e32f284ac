package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.console.v1.GetSettingsRequest;
import proglog.console.v1.GetSettingsResponse;
import proglog.console.v1.GetStatusRequest;
import proglog.console.v1.GetStatusResponse;

/// Nodes tell each other how they are, and where their consoles are.
final class StatusServiceTest {

    private final ConsoleAddresses consoles = new ConsoleAddresses("127.0.0.1:8403");
    private final NodeStatus status = Statuses.leader("a", 7, Map.of("b", 4L));

    @Test
    void returnsItsStatusAndStoresTheCallersConsole() {
        List<GetStatusResponse> responses = new ArrayList<>();
        List<String> ends = new ArrayList<>();
        StatusService service = new StatusService(() -> status, List.of(), List::of, consoles);

        service.getStatus(
                GetStatusRequest.newBuilder().setConsole("node-1:8413").build(),
                new StreamObserver<>() {
                    @Override
                    public void onNext(GetStatusResponse response) {
                        responses.add(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        ends.add(failure.toString());
                    }

                    @Override
                    public void onCompleted() {
                        ends.add("completed");
                    }
                });

        assertThat(responses).extracting(StatusCodec::decode).containsExactly(status);
        assertThat(ends).containsExactly("completed");
        assertThat(consoles.hasAddress("node-1:8413")).isTrue();
    }

    @Test
    void returnsItsSettings() {
        List<SettingView> settings = List.of(new SettingView("zone", "a", "--zone"));
        List<Object> heard = new ArrayList<>();

        new StatusService(() -> status, settings, List::of, consoles)
                .getSettings(
                        GetSettingsRequest.getDefaultInstance(),
                        new StreamObserver<>() {
                            @Override
                            public void onNext(GetSettingsResponse response) {
                                heard.add(StatusCodec.decode(response));
                            }

                            @Override
                            public void onError(Throwable failure) {
                                heard.add(failure);
                            }

                            @Override
                            public void onCompleted() {
                                heard.add("completed");
                            }
                        });

        assertThat(heard).containsExactly(settings, "completed");
    }
}
