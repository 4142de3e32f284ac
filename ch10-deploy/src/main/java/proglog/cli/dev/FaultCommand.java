package proglog.cli.dev;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import proglog.HostPort;
import proglog.cli.node.LocalNode;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.Table;
import proglog.grpc.cli.TimeSpan;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// `proglog fault`: changes the fault rules of `proglog dev`, by the route of its admin port.
@Command(
        name = "fault",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "<command>",
        description =
                "Makes requests of Kafka's clients to ./proglog dev fail, to test an application.",
        footerHeading = FaultCommand.EXAMPLES,
        footer = {
            "  ./proglog fault add Produce --topic orders --lose-response",
            "  ./proglog fault list"
        })
public final class FaultCommand {

    static final String EXAMPLES = "%nExamples:%n";

    private static final int PATIENCE_MILLIS = 10_000;

    private FaultCommand() {}

    public static CommandLine commandLine(CommandContext context) {
        return new CommandLine(new FaultCommand())
                .addSubcommand(new Add(context))
                .addSubcommand(new ListAll(context))
                .addSubcommand(new Remove(context));
    }

    @Command(mixinStandardHelpOptions = true, sortOptions = false, footerHeading = EXAMPLES)
    private abstract static class OfRules implements Callable<Integer> {

        @Option(
                names = "--addr",
                paramLabel = "<host:port>",
                description =
                        "The address that dev prints for commands; the console's port is 3 higher."
                                + " Default: 127.0.0.1, and PROGLOG_PORT or 8400.")
        private Optional<String> address = Optional.empty();

        @Spec private CommandSpec spec = CommandSpec.create();

        private final CommandContext context;

        OfRules(CommandContext context) {
            this.context = context;
        }

        abstract JsonNode rules() throws IOException;

        @Override
        public final Integer call() throws IOException {
            JsonNode rules = rules();
            Table table =
                    new Table(
                            "id",
                            "request",
                            "topic",
                            "group",
                            "client id",
                            "action",
                            "times",
                            "hits");
            (rules.isArray() ? rules.valueStream() : Stream.of(rules))
                    .map(OfRules::row)
                    .forEach(table::add);
            PrintWriter out = spec.commandLine().getOut();
            table.print(out);
            return ExitCode.OK;
        }

        private static List<String> row(JsonNode rule) {
            String detail =
                    rule.has("delayMs")
                            ? rule.get("delayMs") + " ms"
                            : rule.path("error").asString("");
            return List.of(
                    rule.path("id").asString(),
                    rule.path("request").asString("any"),
                    rule.path("topic").asString("any")
                            + (rule.has("partition") ? "-" + rule.get("partition") : ""),
                    rule.path("group").asString("any"),
                    rule.path("clientId").asString("any"),
                    (rule.path("action").asString() + " " + detail).strip(),
                    rule.path("times").asString(),
                    rule.path("hits").asString());
        }

        JsonNode send(String method, String path, Optional<JsonNode> body) throws IOException {
            HostPort rpc =
                    address.map(HostPort::parse)
                            .orElse(new HostPort(LocalNode.HOST, context.defaultPort()));
            String url =
                    "http://" + new HostPort(rpc.host(), rpc.port() + DevPlan.ADMIN_OFFSET) + path;
            var call = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            call.setRequestMethod(method);
            call.setConnectTimeout(PATIENCE_MILLIS);
            call.setReadTimeout(PATIENCE_MILLIS);
            try {
                if (body.isPresent()) {
                    call.setDoOutput(true);
                    call.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(body.get()));
                }
                return response(call);
            } catch (ConnectException _) {
                throw new IOException(
                        "nothing listens at %s; start ./proglog dev, or name it with --addr"
                                .formatted(url));
            }
        }

        private static JsonNode response(HttpURLConnection call) throws IOException {
            int status = call.getResponseCode();
            boolean isDone = status < HttpURLConnection.HTTP_MULT_CHOICE;
            try (InputStream in = isDone ? call.getInputStream() : call.getErrorStream()) {
                boolean isJson =
                        in != null && String.valueOf(call.getContentType()).contains("json");
                JsonNode response =
                        isJson
                                ? JsonMapper.shared().readTree(in)
                                : JsonMapper.shared().missingNode();
                String error = response.path("error").asString("");
                if (isDone && isJson) {
                    return response;
                } else if (status == HttpURLConnection.HTTP_BAD_REQUEST && isJson) {
                    throw new IllegalArgumentException(error);
                } else if (error.startsWith("there is no such rule")) {
                    throw new IllegalArgumentException(
                            "there is no such rule; ./proglog fault list shows them");
                }
                throw new IOException(
                        call.getURL() + " has no fault rules: only ./proglog dev has them");
            }
        }
    }

    @Command(
            name = "add",
            description = "Adds a rule, which applies to the next request that it chooses.",
            footer = {
                "  ./proglog fault add Produce --topic orders --error NOT_ENOUGH_REPLICAS --times"
                        + " 3",
                "  ./proglog fault add Fetch --client-id billing --delay 2s --always"
            })
    private static final class Add extends OfRules {

        @Parameters(
                arity = "0..1",
                paramLabel = "<request>",
                description = "The kind of request, such as Produce or OffsetCommit. Default: any.")
        private Optional<String> request = Optional.empty();

        @Option(
                names = {"-t", "--topic"},
                paramLabel = "<name>",
                description = "Only requests that name this topic.")
        private Optional<String> topic = Optional.empty();

        @Option(
                names = {"-p", "--partition"},
                paramLabel = "<n>",
                description = "Only requests that name this partition of the topic.")
        private Optional<Integer> partition = Optional.empty();

        @Option(
                names = {"-g", "--group"},
                paramLabel = "<name>",
                description = "Only requests that name this consumer group.")
        private Optional<String> group = Optional.empty();

        @Option(
                names = "--client-id",
                paramLabel = "<id>",
                description = "Only requests with this client.id.")
        private Optional<String> clientId = Optional.empty();

        @ArgGroup(multiplicity = "1")
        private Action action = new Action();

        @ArgGroup private Times times = new Times();

        static final class Action {
            @Option(
                    names = "--error",
                    paramLabel = "<name>",
                    description = "Fail with this error of Kafka's, as a broker would.")
            private Optional<String> error = Optional.empty();

            @Option(
                    names = "--delay",
                    paramLabel = "<time>",
                    description = "Act, and respond this much later.")
            private Optional<String> delay = Optional.empty();

            @Option(names = "--disconnect", description = "Close the connection, and do not act.")
            private boolean disconnects;

            @Option(
                    names = "--lose-response",
                    description = "Act, and close the connection without a response.")
            private boolean losesResponse;
        }

        static final class Times {
            @Option(
                    names = "--times",
                    paramLabel = "<n>",
                    description = "Apply to n requests. Default: 1.")
            private int count = 1;

            @Option(names = "--always", description = "Apply until the rule is removed.")
            private boolean isEndless;
        }

        Add(CommandContext context) {
            super(context);
        }

        @Override
        JsonNode rules() throws IOException {
            ObjectNode rule = JsonMapper.shared().createObjectNode();
            request.ifPresent(name -> rule.put("request", name));
            topic.ifPresent(name -> rule.put("topic", name));
            partition.ifPresent(index -> rule.put("partition", index));
            group.ifPresent(name -> rule.put("group", name));
            clientId.ifPresent(id -> rule.put("clientId", id));
            var _ = times.isEndless ? rule.put("times", "always") : rule.put("times", times.count);
            if (action.disconnects || action.losesResponse) {
                rule.put("action", action.disconnects ? "disconnect" : "lose-response");
            }
            action.error.ifPresent(name -> rule.put("action", "error").put("error", name));
            action.delay.ifPresent(
                    time -> rule.put("action", "delay").put("delayMs", millis(time)));
            return send("POST", "/faults", Optional.of(rule));
        }

        private static long millis(String time) {
            return TimeSpan.find(time)
                    .orElseThrow(() ->
                            new IllegalArgumentException(
                                    "--delay is '%s', but must be a time such as 500ms or 2s"
                                            .formatted(time)))
                    .toMillis();
        }
    }

    @Command(
            name = "list",
            description = "Lists the rules, and how often each has struck.",
            footer = "  ./proglog fault list")
    private static final class ListAll extends OfRules {

        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        JsonNode rules() throws IOException {
            return send("GET", "/faults", Optional.empty());
        }
    }

    @Command(
            name = "remove",
            description = "Removes a rule, or all rules, and prints their final hits.",
            footer = "  ./proglog fault remove 1")
    private static final class Remove extends OfRules {

        @Parameters(
                arity = "0..1",
                paramLabel = "<id>",
                description = "The rule. Default: all rules.")
        private Optional<Integer> id = Optional.empty();

        Remove(CommandContext context) {
            super(context);
        }

        @Override
        JsonNode rules() throws IOException {
            return send(
                    "DELETE", "/faults" + id.map(one -> "/" + one).orElse(""), Optional.empty());
        }
    }
}
