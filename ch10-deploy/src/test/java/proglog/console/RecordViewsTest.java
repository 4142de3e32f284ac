package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.grpc.cli.ShownRecord;
import proglog.http.Request;
import proglog.http.Response;
import proglog.loadbalance.Message;
import proglog.topics.TopicServer;

/// How keys, headers and values are shown and asked for.
final class RecordViewsTest {

    private final GappedLog log = new GappedLog();

    private ShownRecord put(Message message) {
        return TopicServer.opened(log.put(log.offsets().next(), Instant.ofEpochMilli(7), message));
    }

    private Response get(String route, Map<String, List<String>> query) {
        return get(route, query, RecordOutcomes.NONE);
    }

    private Response get(String route, Map<String, List<String>> query, RecordOutcomes outcomes) {
        return Objects.requireNonNull(
                        new RecordRoutes(
                                        log,
                                        TopicServer::opened,
                                        new ReadPermits(),
                                        outcomes,
                                        OptionalInt.of(0))
                                .byName()
                                .get(route))
                .handle(new Request("GET", "/console/" + route, query, Bytes.EMPTY));
    }

    @Test
    void aLongKeyOrHeaderIsCut() {
        String most = "k".repeat(200);
        Message message =
                Message.of("a\tb\n")
                        .withKey(most)
                        .withHeader("long", most + "!")
                        .withHeader("binary", Bytes.copyOf((byte) 0, (byte) 1))
                        .withHeader("none", Bytes.NULL);

        RecordView view = RecordView.of(put(message), 4);

        assertThat(view).returns("a\tb\n", RecordView::value).returns(false, RecordView::isCut);
        assertThat(view.key()).contains(most);
        assertThat(view.headers())
                .containsExactly("long: " + most + " …", "binary (binary): 00 01", "none (null)");
        assertThat(view)
                .returns(0, RecordView::moreHeaders)
                .returns(false, RecordView::isKeyBinary);
    }

    @Test
    void omittedHeadersAreCountedAndABinaryKeyIsMarked() {
        Message message = Message.of("").withKey(Bytes.copyOf((byte) 0));
        for (int i = 0; i < 23; i++) {
            message = message.withHeader("h" + i, "");
        }

        RecordView view = RecordView.of(put(message), 4).with("aborted");

        assertThat(view.headers()).hasSize(20);
        assertThat(view).returns(3, RecordView::moreHeaders).returns(true, RecordView::isKeyBinary);
    }

    @Test
    void thereIsNoDownloadOfRecordsThatMayBeAborted() {
        put(Message.of("pen"));
        var silent =
                RecordOutcomes.of(() -> {
                    throw new LogUnavailableException("no replica responds");
                });

        Response response = get("download", Map.of("offset", List.of("0")), silent);

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body().toUtf8()).contains("which records are committed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"25s", "08:30", "today", "2020-11-20", "2020-11-20 08:30:00.123456789"})
    void aTimeIsReturnedInAFormThatMeansTheSameLaterAndInAnyZone(String typed) {
        TopicQuery first = before(typed, "Asia/Kathmandu");

        TopicQuery later = before(first.before(), "America/Los_Angeles");

        assertThat(first.before()).endsWith("+05:45");
        assertThat(later.cursor()).isPresent().isEqualTo(first.cursor());
    }

    @Test
    void aTimeKeepsTheDigitsThatWereTyped() {
        assertThat(before("2020-11-20 08:30:00.123456789", "UTC").before())
                .isEqualTo("2020-11-20T08:30:00.123456789Z");
    }

    private static TopicQuery before(String time, String zone) {
        return TopicQuery.of(Map.of("before", List.of(time), "zone", List.of(zone)), 3);
    }

    @Test
    void aRecordOfATopicIsCutLessInDetail() {
        String most = "v".repeat(256);
        ShownRecord record =
                put(Message.of(most + "!").withHeader(most, Bytes.copyOf((byte) 0, (byte) 1)));
        var header =
                new TopicRecord.Header(
                        new TopicRecord.Field("text", most, 256, false),
                        new TopicRecord.Field("binary", "00 01", 2, false));
        var none = new TopicRecord.Field("null", "", 0, false);
        var cut = new TopicRecord.Field("text", most, 257, true);

        assertThat(TopicRecord.brief(3, record))
                .isEqualTo(new TopicRecord(3, 0, 7, none, cut, List.of(header), 1, ""));
        assertThat(TopicRecord.detailed(3, record).value().text()).isEqualTo(most + "!");
    }

    @Test
    void theLatestAreTwelveRecordsAcrossGaps() {
        LongStream.range(0, 30).forEach(i -> log.put(2 * i, Instant.EPOCH, Message.of("v")));

        assertThat(get("latest", Map.of()).body().toUtf8().split("\"offset\":"))
                .hasSize(13)
                .satisfies(parts -> assertThat(parts[1]).startsWith("58,"))
                .satisfies(parts -> assertThat(parts[12]).startsWith("36,"));
    }

    @Test
    void aSearchFindsKeysAndANullValueHasNoFile() {
        put(Message.of(Bytes.NULL).withKey("pen"));
        put(Message.of("ink").withKey("other"));
        var query =
                Map.of("from", List.of("0"), "count", List.of("100"), "contains", List.of("pen"));

        assertThat(Searches.complete(() -> get("records", query)).body().toUtf8())
                .contains("pen")
                .doesNotContain("ink");
        assertThat(get("value", Map.of("offset", List.of("0"))).status()).isEqualTo(204);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "value", "header"})
    void anyFieldMakesAFilter(String field) {
        assertThat(RecordFilter.of(Map.of(field, List.of("a"))).isEmpty()).isFalse();
        assertThat(RecordFilter.of(Map.of(field, List.of(" "))).isEmpty()).isFalse();
        assertThat(RecordFilter.of(Map.of(field, List.of(""))).isEmpty()).isTrue();
    }

    @Test
    void anOffsetInATopicNeedsAPartition() {
        TopicQuery query =
                TopicQuery.of(
                        Map.of(
                                "partition", List.of("1"),
                                "before", List.of("7"),
                                "count", List.of("100")),
                        2);

        assertThat(query.partition()).contains(1);
        assertThat(query.beforeOffset()).isEqualTo(7);
        assertThat(TopicQuery.partition("0", 1)).isZero();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TopicQuery.of(Map.of("before", List.of("7")), 2))
                .withMessageStartingWith("each partition has its own offsets");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQueryMayAskForFreshRecords(boolean isFresh) {
        var query = Map.of("count", List.of("0"), "fresh", List.of(String.valueOf(isFresh)));

        assertThat(RecordQuery.of(new Request("GET", "/", query, Bytes.EMPTY)).isFresh())
                .isEqualTo(isFresh);
    }
}
