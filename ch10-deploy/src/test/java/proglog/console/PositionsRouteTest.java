package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogUnavailableException;
import proglog.http.Request;
import proglog.http.Response;
import proglog.loadbalance.PositionList;
import proglog.loadbalance.PositionList.Entry;

final class PositionsRouteTest {

    private static final Request REQUEST =
            new Request("GET", "/console/positions", Map.of(), Bytes.EMPTY);

    private final InMemoryLog log = new InMemoryLog();

    private static Entry position(String name, long offset) {
        return new Entry(name, "", offset, false);
    }

    private static PositionList list(Entry... positions) {
        return new PositionList(List.of(positions), "", "");
    }

    @Test
    void hasTheConsumersThatLagMostFirst() {
        var _ = log.append(List.of(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY));

        Response response =
                new PositionsRoute(
                                _ ->
                                        list(
                                                position("a", 3),
                                                new Entry("b", "shop", 1, false),
                                                new Entry("b", "", 0, true)),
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
