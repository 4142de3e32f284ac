package proglog.course.http;

import com.sun.net.httpserver.HttpHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import proglog.course.Checks;
import proglog.course.Log;
import proglog.course.seeds.Seeds;

/// Stage 1c: a handler serves a log over HTTP.
@Checks
public abstract class HttpChecks {

    /// A new, empty log.
    protected abstract Log newLog();

    /// The reader's handler for `log`.
    protected abstract HttpHandler handler(Log log);

    @Test
    void appendsTheValueOfAPost() throws Exception {
        try (Requests client = new Requests(new SharedLog(newLog(), 0), this::handler)) {
            Values.of("hello", "world").forEach(value -> client.post(value, 0));
        }
    }

    @Test
    void readsARecordInThreeWays() throws Exception {
        Log log = newLog();
        log.append(Values.numbered("a", 11));
        try (Requests client = new Requests(new SharedLog(log, 0), this::handler)) {
            Requests.FORMS.forEach(form -> client.get(10, form));
        }
    }

    @Test
    void answers404WhenThereIsNothing() throws Exception {
        try (Requests client = new Requests(new SharedLog(newLog(), 0), this::handler)) {
            client.get(0, 0);
            client.post(Values.of("hello").getFirst(), 0);
            Requests.NO_ROUTES.forEach(client::stray);
        }
    }

    @Test
    void answers400ToABadRequest() throws Exception {
        Log log = newLog();
        log.append(Values.of("hello"));
        for (String bad : Requests.BAD) { // each in a story of its own
            try (Requests client = new Requests(new SharedLog(log, 0), this::handler)) {
                client.botch(bad);
            }
        }
    }

    @Test
    void servesAnyRequestsFromAnyLog() {
        // Around the last numbers that an int and a double hold.
        List<Long> starts = List.of(0L, 0L, (1L << 31) - 2, 5_000_000_000L, (1L << 53) - 1);
        Seeds.of(10)
                .shrinkingAtMost(60)
                .check(draws -> {
                    SharedLog log = new SharedLog(newLog(), draws.oneOf(starts));
                    try (Requests client = new Requests(log, this::handler)) {
                        client.play(draws);
                    }
                });
    }

    @Test
    void keepsTwoRequestsApart() throws Exception {
        String advice =
                "Another request arrived during an append. Threads share the handler's fields, so"
                        + " keep a request's state in local variables.";
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        SharedLog log = new SharedLog(newLog(), 0);
        log.afterAnAppend(() -> {
            if (entered.complete(true)) { // a handler with a lock lets no other request in
                resumed.completeOnTimeout(true, 1, TimeUnit.SECONDS).join();
            }
        });
        HttpHandler handler = handler(log);
        try (Curl one = Curl.serve(handler);
                Curl other = Curl.serve(handler);
                Actor<Curl.Answer> first =
                        Actor.start(() -> one.call("POST", "/", Requests.HELLO, advice))) {
            entered.completeOnTimeout(true, 5, TimeUnit.SECONDS).join();
            Curl.Answer second = other.call("POST", "/", Requests.HELLO, advice);
            resumed.complete(true);
            first.result().expect("{\"offset\":0}", advice);
            second.expect("{\"offset\":1}", advice);
        }
    }
}
