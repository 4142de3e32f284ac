package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.http.Request;
import proglog.http.Response;

final class SettingsRouteTest {

    private static final List<ClusterNode> NODES = List.of(node("a"), node("b"), node("gone"));

    private final SettingsRoute route =
            new SettingsRoute("a", port("1"), () -> NODES, SettingsRouteTest::ask);

    private static ClusterNode node(String name) {
        return new ClusterNode(name, name + ":8402", name + ":8400");
    }

    private static List<SettingView> port(String value) {
        return List.of(new SettingView("rpc-port", value, "--rpc-port"));
    }

    private static List<SettingView> ask(ClusterNode node) {
        return switch (node.name()) {
            case "b" -> port("2");
            default -> throw Status.UNAVAILABLE.asRuntimeException();
        };
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            textBlock =
                    """
                    a,    200, `"value":"1","origin":"--rpc-port"`
                    b,    200, `"node":"b","settings":[{"name":"rpc-port","value":"2"`
                    gone, 503, gone has not sent its settings: UNAVAILABLE
                    c,    404, the cluster has no such node
                    """)
    void asksTheNode(String name, int status, String text) {
        Response response =
                route.read(
                        new Request(
                                "GET",
                                "/console/settings",
                                Map.of("node", List.of(name)),
                                Bytes.EMPTY));

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.body().toUtf8()).contains(text);
    }
}
