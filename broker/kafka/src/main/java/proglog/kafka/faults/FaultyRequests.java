package proglog.kafka.faults;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.kafka.network.Connection;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.RequestKind;
import proglog.kafka.protocol.ServedVersions;

/// Lets the faults strike the requests of one connection, on that connection's thread.
final class FaultyRequests implements RequestHandler {

    private final RequestHandler apis;
    private final Predicate<String> isExempt;
    private final FaultRules rules;
    private final Optional<Draws> draws;
    private final Mentions mentions;
    private final Consequences consequences;
    private @Nullable CompletableFuture<@Nullable Void> closed; // made by the first delay
    private @Nullable Ending ending;
    private boolean isDoomed;

    /// What runs before the response to the request with `header` is sent.
    private record Ending(RequestHeader header, Runnable step) {}

    /// The fault that strikes a request.
    ///
    /// @param removed ends a delay
    private record Blow(FaultRule rule, String name, CompletableFuture<?> removed) {}

    FaultyRequests(
            RequestHandler apis,
            Predicate<String> isExempt,
            FaultRules rules,
            Optional<Draws> draws,
            Mentions mentions,
            Consequences consequences) {
        this.apis = apis;
        this.isExempt = isExempt;
        this.rules = rules;
        this.draws = draws;
        this.mentions = mentions;
        this.consequences = consequences;
    }

    // The requests behind a lost response are lost with their connection.
    @Override
    public void handle(Request request, Connection connection) {
        if (isDoomed) {
            return;
        }
        if ((rules.isEmpty() && draws.isEmpty())
                || !ServedVersions.WITHOUT_SASL.include(request)
                || isExempt.test(request.header().clientId())) {
            apis.handle(request, connection);
            return;
        }
        Supplier<List<Mention>> named =
                Suppliers.memoize(() ->
                        mentions.of(request.body().orElseThrow(), connection.client().channel()));
        blow(request, named, connection)
                .ifPresentOrElse(
                        blow -> apply(blow, request, named, connection),
                        () -> apis.handle(request, connection));
    }

    // A test with rules of its own expects exactly their faults.
    private Optional<Blow> blow(
            Request request, Supplier<List<Mention>> named, Connection connection) {
        if (rules.isEmpty()) {
            return draws.flatMap(all -> all.strike(request, connection.client().channel()))
                    .map(rule -> new Blow(rule, "a random fault", new CompletableFuture<>()));
        }
        return rules.strike(rule -> chooses(rule, request, named))
                .map(entry -> new Blow(entry.rule(), entry.name(), entry.removed()));
    }

    private boolean chooses(FaultRule rule, Request request, Supplier<List<Mention>> named) {
        AbstractRequest body = request.body().orElseThrow();
        boolean hasResponse = !(body.data() instanceof ProduceRequestData data && data.acks() == 0);
        return rule.choice().admits(request)
                && (hasResponse || !rule.concernsResponse())
                && rule.fits(named.get())
                && (!(rule.effect() instanceof FaultRule.Reject(var error))
                        || consequences.canBeTrue(error, body));
    }

    private void apply(
            Blow blow, Request request, Supplier<List<Mention>> named, Connection connection) {
        String reason = "%s has chosen the %s request".formatted(blow.name(), request.api().name);
        switch (blow.rule().effect()) {
            case FaultRule.Disconnect _ -> throw new IllegalStateException(reason);
            case FaultRule.Reject(var error) -> {
                consequences.makeTrue(
                        error, request.body().orElseThrow(), named.get(), connection.caller());
                connection.injecting(
                        blow.rule().injected(reason).orElseThrow(),
                        () -> apis.handle(request, connection));
            }
            case FaultRule.LoseResponse _ -> {
                isDoomed = true;
                ending =
                        new Ending(
                                request.header(),
                                () -> {
                                    throw new IllegalStateException(reason);
                                });
                apis.handle(request, connection);
            }
            case FaultRule.Delay(var time) ->
                    delay(request, end(time, blow.removed(), connection), connection);
        }
    }

    private CompletableFuture<?> end(
            Duration delay, CompletableFuture<?> removed, Connection connection) {
        if (closed == null) {
            CompletableFuture<@Nullable Void> own = new CompletableFuture<>();
            var _ =
                    connection
                            .client()
                            .channel()
                            .closeFuture()
                            .addListener(_ -> own.complete(null));
            closed = own;
        }
        var timer =
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS);
        return CompletableFuture.anyOf(timer, removed, closed);
    }

    // A delay counts from the request's arrival, so those of pipelined requests overlap. A read
    // waits first, because its response would hold memory.
    private void delay(Request request, CompletableFuture<?> end, Connection connection) {
        Runnable wait =
                () -> {
                    var _ = end.thenRun(connection::wake);
                    connection.await(end::isDone, Deadline.never());
                };
        if (RequestKind.of(request.api().id) == RequestKind.OVERLAPPING) {
            connection.after(end, () -> {});
        } else if (request.isQuery() || request.api() == ApiKeys.FETCH) {
            wait.run();
        } else {
            ending = new Ending(request.header(), wait);
        }
        apis.handle(request, connection);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a client may repeat a correlation id
    public void responding(Request request, ApiMessage response) {
        apis.responding(request, response);
        if (ending != null && ending.header() == request.header()) {
            ending.step().run();
        }
    }
}
