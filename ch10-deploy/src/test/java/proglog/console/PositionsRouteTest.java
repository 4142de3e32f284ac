package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogUnavailableException;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.cluster.v1.StoredPosition;
import proglog.http.Request;
import proglog.http.Response;

final class PositionsRouteTest {

    private static final Request REQUEST =
            new Request("GET", "/console/positions", Map.of(), Bytes.EMPTY);

    private final InMemoryLog log = new InMemoryLog();

    private static StoredPosition.Builder position(String name, long offset) {
        return StoredPosition.newBuilder().setName(name).setOffset(offset);
    }

    private static ListPositionsResponse list(StoredPosition.Builder... positions) {
        var list = ListPositionsResponse.newBuilder();
        List.of(positions).forEach(list::addPositions);
        return list.build();
    }

    @Test
    void hasTheConsumersThatLagMostFirst() {
        var _ = log.append(List.of(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY));

        Response response =
                new PositionsRoute(
                                _ ->
                                        list(
                                                position("a", 3),
                                                position("b", 1).setOwner("shop"),
                                                position("b", 0).setIsReplaced(true)),
                                log,
                                RecordOutcomes.NONE)
                        .read(REQUEST);

        assertThat(response.body().toUtf8())
                .isEqualTo(
                        "{\"isKnown\":true,\"count\":2,\"consumers\":["
                                + "{\"name\":\"b\",\"position\":1,\"lag\":2,\"owner\":\"shop\"},"
                                + "{\"name\":\"a\",\"position\":3,\"lag\":0,\"owner\":\"\"}]}");
    }

    @Test
    void showsNoNegativeLag() {
        Response response =
                new PositionsRoute(_ -> list(position("a", 9)), log, RecordOutcomes.NONE)
                        .read(REQUEST);

        assertThat(response.body().toUtf8()).contains("\"position\":9,\"lag\":0");
    }

    @Test
    void saysThatThereIsNoMajority() {
        PositionsRoute route =
                new PositionsRoute(
                        _ -> {
                            throw LogUnavailableException.closed();
                        },
                        log,
                        RecordOutcomes.NONE);

        assertThat(route.read(REQUEST).body().toUtf8())
                .isEqualTo("{\"isKnown\":false,\"count\":0,\"consumers\":[]}");
    }
}
