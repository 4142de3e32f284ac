package proglog.kafka.faults;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import proglog.Bytes;
import proglog.http.Handler;
import proglog.http.Response;
import proglog.kafka.faults.FaultRules.Entry;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Serves `/faults` and `/faults/<id>`, as `docs/reference/faults.md` says. Thread-safe.
record FaultRoute(FaultRules rules) implements Handler {

    private static final List<String> FIELDS =
            List.of(
                    "action",
                    "request",
                    "topic",
                    "partition",
                    "group",
                    "clientId",
                    "times",
                    "error",
                    "delayMs");

    @Override
    public Response handle(proglog.http.Request request) {
        if (!request.header("origin").isEmpty()) {
            return Response.error(403, "a web page may not use this path");
        }
        if (!request.query().isEmpty()) {
            return Response.error(
                    400, "this path takes no parameters; one rule is at /faults/<id>");
        }
        String id = request.path().replaceFirst("^/faults/?", "");
        try {
            if (request.method().equals("POST") && id.isEmpty()) {
                JsonNode rule = JsonMapper.shared().readTree(request.body().toByteArray());
                return respond(201, show(rules.add(read(rule))));
            }
        } catch (JacksonException wrong) {
            return Response.error(
                    400, "the body is no JSON in UTF-8: " + wrong.getOriginalMessage());
        } catch (IllegalArgumentException wrong) {
            return Response.error(400, String.valueOf(wrong.getMessage()));
        }
        List<Entry> chosen =
                rules.all().stream()
                        .filter(one -> id.isEmpty() || id.equals(String.valueOf(one.id())))
                        .toList();
        if (!id.isEmpty() && chosen.isEmpty()) {
            return Response.error(404, "there is no such rule; GET /faults lists them");
        } else if (request.method().equals("POST")) {
            return Response.error(405, "a rule cannot be changed; add another one")
                    .with("allow", "GET, DELETE");
        } else if (request.method().equals("DELETE")) {
            chosen.forEach(rules::remove);
        }
        ArrayNode all = JsonMapper.shared().createArrayNode();
        chosen.forEach(one -> all.add(show(one)));
        return respond(200, id.isEmpty() ? all : all.get(0));
    }

    private static Response respond(int status, JsonNode body) {
        return Response.json(status, Bytes.wrap(JsonMapper.shared().writeValueAsBytes(body)));
    }

    private static FaultRule read(JsonNode rule) {
        for (String field : rule.propertyNames()) {
            if (!FIELDS.contains(field)) {
                throw new IllegalArgumentException(
                        "a rule has no field '%s', only %s".formatted(field, FIELDS));
            }
        }
        JsonNode times = rule.path("times");
        boolean isEndless = times.isString() && times.asString().equals("always");
        return new FaultRule(
                new Choice(
                        text(rule, "request").map(FaultRoute::request),
                        text(rule, "topic"),
                        rule.hasNonNull("partition")
                                ? OptionalInt.of(number(rule, "partition"))
                                : OptionalInt.empty(),
                        text(rule, "group"),
                        text(rule, "clientId")),
                isEndless
                        ? OptionalInt.empty()
                        : OptionalInt.of(times.isMissingNode() ? 1 : number(rule, "times")),
                effect(rule));
    }

    private static FaultRule.Effect effect(JsonNode rule) {
        String action = text(rule, "action").orElse("");
        if ((rule.has("error") && !action.equals("error"))
                || (rule.has("delayMs") && !action.equals("delay"))) {
            throw new IllegalArgumentException(
                    "error needs the action error, and delayMs the action delay");
        }
        return switch (action) {
            case "error" -> new FaultRule.Reject(error(text(rule, "error").orElse("")));
            case "delay" -> new FaultRule.Delay(Duration.ofMillis(number(rule, "delayMs")));
            case "disconnect" -> new FaultRule.Disconnect();
            case "lose-response" -> new FaultRule.LoseResponse();
            default ->
                    throw new IllegalArgumentException(
                            "action must be error, delay, disconnect or lose-response");
        };
    }

    private static Optional<String> text(JsonNode rule, String field) {
        if (rule.hasNonNull(field) && !rule.get(field).isString()) {
            throw new IllegalArgumentException(field + " must be a string");
        }
        return rule.hasNonNull(field) ? Optional.of(rule.get(field).asString()) : Optional.empty();
    }

    private static int number(JsonNode rule, String field) {
        if (!rule.path(field).isInt()) {
            throw new IllegalArgumentException(
                    field
                            + " must be a whole number"
                            + (field.equals("times") ? ", or \"always\"" : ""));
        }
        return rule.get(field).asInt();
    }

    private static ApiKeys request(String name) {
        return named(
                name,
                ApiKeys.values(),
                api -> api.name,
                "request",
                "Produce, Fetch or OffsetCommit");
    }

    // Java's programmers know an error by its exception.
    private static Errors error(String name) {
        return Stream.of(Errors.values())
                .filter(one -> one != Errors.NONE && one.exceptionName().endsWith("." + name))
                .findAny()
                .orElseGet(() ->
                        named(
                                name,
                                Errors.values(),
                                Errors::name,
                                "error",
                                "NOT_LEADER_OR_FOLLOWER"));
    }

    // People write OffsetCommit, OFFSET_COMMIT or offset-commit.
    private static <T> T named(
            String name, T[] all, Function<T, String> nameOf, String what, String examples) {
        String wanted = letters(name);
        return Stream.of(all)
                .filter(one -> letters(nameOf.apply(one)).equals(wanted))
                .findAny()
                .orElseThrow(() -> {
                    String similar =
                            Stream.of(all)
                                    .map(nameOf)
                                    .filter(one ->
                                            wanted.length() > 3 && letters(one).contains(wanted))
                                    .limit(5)
                                    .collect(joining(", "));
                    return new IllegalArgumentException(
                            "Kafka has no %s '%s'; name one such as %s"
                                    .formatted(what, name, similar.isEmpty() ? examples : similar));
                });
    }

    private static String letters(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }

    private static ObjectNode show(Entry entry) {
        FaultRule rule = entry.rule();
        ObjectNode shown = JsonMapper.shared().createObjectNode().put("id", entry.id());
        shown.put("hits", entry.hits().get());
        rule.times()
                .ifPresentOrElse(
                        times -> shown.put("times", times), () -> shown.put("times", "always"));
        Choice choice = rule.choice();
        choice.request().ifPresent(api -> shown.put("request", api.name));
        choice.topic().ifPresent(topic -> shown.put("topic", topic));
        choice.partition().ifPresent(partition -> shown.put("partition", partition));
        choice.group().ifPresent(group -> shown.put("group", group));
        choice.clientId().ifPresent(client -> shown.put("clientId", client));
        return switch (rule.effect()) {
            case FaultRule.Reject(var error) ->
                    shown.put("action", "error").put("error", error.name());
            case FaultRule.Delay(var time) ->
                    shown.put("action", "delay").put("delayMs", time.toMillis());
            case FaultRule.Disconnect _ -> shown.put("action", "disconnect");
            case FaultRule.LoseResponse _ -> shown.put("action", "lose-response");
        };
    }
}
