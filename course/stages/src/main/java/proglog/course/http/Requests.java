package proglog.course.http;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import proglog.course.Log;
import proglog.course.NearMisses;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;

/// A client of the reader's handler, which judges each response by the log. For one thread only.
final class Requests implements AutoCloseable {

    static final String HELLO = "{\"record\":{\"value\":\"aGVsbG8=\"}}";

    /// The client's mistakes, each as its method, path, body, reason, and the statuses that fit it.
    static final List<String> BAD =
            """
            POST|/|hello|The body is not JSON.|400
            POST|/||The body is not JSON.|400
            POST|/|{"record":{"value":"QQ=="}|The body is not JSON: it ends too soon.|400
            POST|/|{"record":{"value":"QQ=="}}}|The body is not JSON: it goes on.|400
            POST|/|{"record":{}}|The value is missing.|400
            POST|/|{"record":"QQ=="}|The value is missing.|400
            POST|/|{"value":"QQ=="}|The record is missing.|400
            POST|/|[]|The record is missing.|400
            POST|/|{"record":{"value":"***"}}|The value is not base64.|400
            POST|/|{"record":{"value":"QUJDQ"}}|The value is not base64.|400
            POST|/|{"record":{"value":{}}}|The value is not base64.|400
            GET|/||The offset is missing.|400
            GET|/|{}|The offset is missing.|400
            GET|/|{"offset":0|The body is not JSON.|400
            GET|/|{"offset":"one"}|The offset is not a number.|400
            GET|/|{"offset":null}|The offset is not a number.|400
            GET|/records/one||The offset is not a number.|400
            GET|/records/0x0||The offset is not a number.|400
            GET|/?offset=0a||The offset is not a number.|400
            GET|/?offset=||The offset is empty, which is not a number.|400
            GET|/?offset||The offset is missing.|400 404
            GET|/records/||That path has no offset.|404 400
            GET|/records/0/0||That path has no offset.|404 400
            GET|/?xoffset=0||The offset is missing.|400 404
            GET|/records/18446744073709551616||That offset is no long.|400 404
            GET|/|{"offset":18446744073709551616}|That offset is no long.|400 404
            POST|/records/0|{"record":{"value":"QQ=="}}|That is no route.|404 400 405
            """
                    .lines()
                    .toList();

    static final List<Integer> FORMS = List.of(0, 1, 2);
    static final List<String> NO_ROUTES =
            List.of("/other/0", "/other?offset=0", "/other/", "/recordset/0", "/other/records/0");

    private static final String VALID = "The request is valid, and the log has not failed.";

    private final SharedLog log;
    private final Curl curl;

    Requests(SharedLog log, Function<Log, HttpHandler> handlers) throws IOException {
        this.log = log;
        this.curl = Curl.serve(handlers.apply(log));
        curl.step("the log has %s records".formatted(log.end()));
    }

    void play(Draws draws) {
        long first = log.end();
        draws.steps(
                24,
                Move.of(4, () -> post(Values.drawn(draws, log.end()), draws.between(0, 2))),
                Move.of(8, () -> get(Values.offset(draws, first, log.end()), draws.oneOf(FORMS))),
                Move.of(2, () -> postBesideAnother(Values.drawn(draws, log.end()))),
                Move.of(3, () -> fail(draws)),
                Move.of(1, () -> botch(draws.oneOf(BAD))),
                Move.of(
                        2,
                        () -> {
                            String word = draws.oneOf(NearMisses.of("records")).replace(" ", "%20");
                            stray("/" + word + draws.oneOf(List.of("/0", "", "/", "/?offset=0")));
                        }));
    }

    /// @param style 0, or 1 for JSON with spaces, or 2 for JSON with escapes
    void post(byte[] value, int style) {
        long offset = log.end();
        String base64 = Base64.getEncoder().encodeToString(value);
        String body = HELLO.replace("aGVsbG8=", base64);
        body = style == 1 ? " " + body.replace(":", " :\t") + " " : body;
        body = style == 2 ? body.replace("=", "\\u003d") : body;
        call("POST", "/", body, VALID)
                .expect(
                        "{\"offset\":%s}".formatted(offset),
                        "Append once. Other clients append, too, so respond with the long that"
                                + " append returned, not with end().");
        if (!Arrays.equals(log.valueAt(offset), value)) {
            curl.step("the log holds " + Values.shown(log.valueAt(offset)));
            throw curl.story(
                    "The log does not hold the value of the request.",
                    "Decode the base64, and append the bytes to the log that the handler was given."
                            + " A value is bytes, never a String.");
        }
    }

    private void postBesideAnother(byte[] value) {
        curl.step("another client appends just before the next request, and during it");
        log.appendForAnother();
        log.afterAnAppend(log::appendForAnother);
        post(value, 0);
        log.afterAnAppend(() -> {});
    }

    /// @param form 0 for the offset in the path, 1 in the query, 2 in the body
    void get(long offset, int form) {
        judge(offset, ask(offset, form, VALID));
    }

    private Curl.Answer ask(long offset, int form, String advice) {
        return form == 2
                ? call("GET", "/", "{\"offset\":%s}".formatted(offset), advice)
                : call("GET", (form == 0 ? "/records/" : "/?offset=") + offset, "", advice);
    }

    private Curl.Answer call(String method, String path, String body, String advice) {
        Curl.Answer answer = curl.call(method, path, body, advice);
        if (log.isClosed) {
            throw curl.story(
                    "The handler has closed the log, which later requests still need.",
                    "Close only the exchange.");
        }
        return answer;
    }

    private void judge(long offset, Curl.Answer answer) {
        byte[] value = log.valueAt(offset);
        if (value == null) {
            answer.expectError("404", "An offset is a long, and the log has no such record.");
        } else {
            answer.expect(
                    "{\"record\":{\"value\":\"%s\",\"offset\":%s}}"
                            .formatted(Base64.getEncoder().encodeToString(value), offset),
                    "Compare it with the lesson's table of routes. An offset is a long. A value is"
                            + " bytes, never a String.");
        }
    }

    private void fail(Draws draws) {
        IOException failure =
                draws.oneOf(
                        List.of(
                                new IOException("no room for \"C:\\données\"\non the disk"),
                                new ClosedChannelException(), // its message is null
                                new NoSuchFileException("records.bin")));
        curl.step("the next call of the log throws " + failure.toString().replace('\n', ' '));
        var _ = log.failOnce(failure);
        long last = log.end() - 1;
        boolean reads = draws.oneIn(2) && last >= 0;
        String advice =
                "Catch the exception of the log, and respond with 500. Its message may be null.";
        Curl.Answer answer =
                reads ? ask(last, draws.oneOf(FORMS), advice) : call("POST", "/", HELLO, advice);
        if (log.failOnce(null) || !reads) {
            answer.expectError("500", "The log's IOException is not the client's mistake.");
        } else { // a record never changes, so the handler may know it
            judge(last, answer);
        }
    }

    void stray(String path) {
        botch("GET|" + path + "||That path is no route.|404");
        botch("POST|" + path + "|" + HELLO + "|That path is no route.|404");
    }

    void botch(String bad) {
        String[] parts = bad.split("\\|", -1);
        long end = log.end();
        String advice =
                "%s So respond with %s for the client's mistake."
                        .formatted(parts[3], parts[4].replace(" ", " or "));
        call(parts[0], parts[1], parts[2], advice).expectError(parts[4], parts[3]);
        if (log.end() != end) {
            throw curl.story("A bad request appended a record.", "Check first, then append.");
        }
    }

    @Override
    public void close() {
        curl.close();
    }
}
