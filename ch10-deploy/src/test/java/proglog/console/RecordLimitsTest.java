package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.grpc.RejectedException;
import proglog.http.BodyStream;
import proglog.http.Caller;
import proglog.http.Request;
import proglog.http.Response;

/// What the console does with large records and odd numbers.
final class RecordLimitsTest {

    private static final int MIB = 1024 * 1024;

    private final InMemoryLog log = new InMemoryLog();

    @Test
    void sendsAFileInSmallPieces() throws IOException, InterruptedException {
        log.append(Bytes.wrap(new byte[MIB]));
        IntSummaryStatistics pieces = new IntSummaryStatistics();

        download(List.of("0")).stream()
                .orElseThrow()
                .writeTo(piece -> pieces.accept(piece.length()));

        assertThat(pieces.getSum()).isBetween(6L * MIB, 6L * MIB + 100);
        assertThat(pieces.getMax()).isLessThan(MIB / 2);
    }

    @Test
    void refusesAFileOverTheLimitBeforeItBegins() {
        log.append(Bytes.wrap(new byte[MIB]));

        assertThat(download(Collections.nCopies(65, "0")).status()).isEqualTo(413);
        assertThat(download(List.of("0", "1")).status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "4294967297", "\"many\"", "true"})
    void refusesCopiesThatAreNoWholeNumber(String copies) {
        Bytes body = Bytes.utf8("{\"value\":\"a\",\"copies\":%s}".formatted(copies));
        var request =
                new Request(
                        "POST",
                        "/console/records",
                        Map.of(),
                        Map.of("content-type", List.of("application/json")),
                        body,
                        Caller.UNKNOWN);

        assertThat(new AppendRoute(log).append(request).status()).isEqualTo(400);
        assertThat(log.offsets().isEmpty()).isTrue();
    }

    @Test
    void findsATextThatOverlapsItself() {
        assertThat(RecordSearch.contains(Bytes.utf8("aabaabaaab"), Bytes.utf8("aabaaab"))).isTrue();
        assertThat(RecordSearch.contains(Bytes.utf8("aabaabaab"), Bytes.utf8("aabaaab"))).isFalse();
    }

    @Test
    void aFileMayBeAsLargeAsTheLimit() {
        log.append(Bytes.wrap(new byte[MIB]));

        assertThat(download(Collections.nCopies(64, "0")).status()).isEqualTo(200);
    }

    @Test
    void anInterruptedDownloadFailsAndKeepsTheInterrupt() {
        log.append(Bytes.utf8("a"));
        BodyStream file = download(List.of("0")).stream().orElseThrow();
        BodyStream.Sink stalled =
                _ -> {
                    throw new InterruptedException();
                };

        assertThatThrownBy(() -> file.writeTo(stalled)).isInstanceOf(IOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, '', 200", "10000, '', 200", "1, INVALID_RECORD, 400", "1, TOO_LARGE, 413"})
    void appendsUpToTenThousandCopiesUnlessTheLogRejectsThem(
            int copies, String reason, int status) {
        ScriptedLog target = new ScriptedLog();
        if (!reason.isEmpty()) {
            target.rejection = Optional.of(new RejectedException(reason, "no"));
        }
        Bytes body = Bytes.utf8("{\"value\":\"a\",\"copies\":%s}".formatted(copies));
        var headers = Map.of("content-type", List.of("application/json"));
        var request = new Request("POST", "/", Map.of(), headers, body, Caller.UNKNOWN);
        long begun = System.nanoTime();

        Response response = new AppendRoute(target).append(request);

        assertThat(response.status()).isEqualTo(status);
        assertThat(ConsoleJson.object(response.body()).orElseThrow().path("micros").asLong(0))
                .isBetween(0L, (System.nanoTime() - begun) / 1000);
    }

    private Response download(List<String> offsets) {
        return new RecordRoutes(log, new ReadPermits())
                .download(
                        new Request(
                                "GET",
                                "/console/download",
                                Map.of("offset", offsets),
                                Bytes.EMPTY));
    }
}
