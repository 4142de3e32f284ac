package proglog.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.cli.terminal.CommandContext;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ImportRulesRequest;
import proglog.topics.v1.RuleEntry;

/// The commands that change the stored rules. Each makes one change, all or none.
final class RuleCommands {

    private static final String OBJECT =
            "logs/<topic>, groups/<group> or transactions/<id>, where a final * matches any text;"
                    + " several with commas between them; or cluster, or *, for the cluster and its"
                    + " default log.";

    private RuleCommands() {}

    abstract static class OfRules extends AclSubcommand {

        @Parameters(index = "0", paramLabel = "<principal>", description = PRINCIPAL)
        String principal = "";

        @Option(names = "--deny", description = "A denial, which wins over every rule that allows.")
        boolean denies;

        @Option(
                names = "--host",
                paramLabel = "<ip>",
                description =
                        "A rule only for clients at this address, or in a network such as"
                                + " 10.0.0.0/8.")
        Optional<String> host = Optional.empty();

        OfRules(CommandContext context) {
            super(context);
        }

        /// Returns whether anything has changed.
        boolean send(ClusterAccess cluster, String objects, List<String> actions, boolean removes) {
            ChangeRulesRequest.Builder request =
                    ChangeRulesRequest.newBuilder().setRemoves(removes);
            // The name of a group may have a comma.
            for (String object : objects.split(", ?(?=\\w+/|(\\*|cluster)(,|$))", -1)) {
                actions.forEach(action ->
                        request.addRulesBuilder()
                                .setPrincipal(principal)
                                .setObject(object)
                                .setAction(qualified(action)));
            }
            var _ = cluster.list(); // waits until the cluster is reachable
            return cluster.change(
                    request.build(),
                    line -> {
                        if (objects.isEmpty()) { // the command line does not name the rules
                            say(
                                    "removed '%s %s %s'"
                                            .formatted(
                                                    line.getPrincipal(),
                                                    line.getObject(),
                                                    line.getAction()));
                        }
                    });
        }

        String text(String objects, List<String> actions) {
            return String.join(" ", principal, objects, qualified(String.join(" ", actions)));
        }

        private String qualified(String action) {
            if (action.equals("deny") || action.equals("from")) {
                throw new IllegalArgumentException(
                        "'%s' is no action: write --deny for a denial, and --host <ip> for a host"
                                .formatted(action));
            }
            return (denies ? "deny " : "") + action + host.map(" from "::concat).orElse("");
        }
    }

    @Command(name = "add", description = "Allows or denies a principal some actions on an object.")
    static final class Add extends OfRules {

        @Parameters(index = "1", paramLabel = "<object>", description = OBJECT)
        private String object = "";

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "<action>", description = ACTION)
        private List<String> actions = List.of();

        Add(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) {
            String format =
                    send(cluster, object, actions, false)
                            ? "added '%s' to %s"
                            : "'%s' is already in %s";
            say(format.formatted(text(object, actions), cluster.name()));
        }
    }

    @Command(
            name = "remove",
            aliases = "delete",
            description = "Removes stored rules, which also affects open connections.")
    static final class Remove extends OfRules {

        @Parameters(index = "1", arity = "0..1", paramLabel = "<object>", description = OBJECT)
        private String object = "";

        @Parameters(index = "2..*", paramLabel = "<action>", description = ACTION)
        private List<String> actions = List.of();

        @Option(
                names = "--all",
                description =
                        "In place of an object and actions: every rule that allows the principal"
                                + " something. Its denials stay.")
        private boolean removesAll;

        Remove(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) {
            if (removesAll
                    ? !object.isEmpty() || denies || host.isPresent()
                    : object.isEmpty() || actions.isEmpty()) {
                throw new IllegalArgumentException(
                        "give a principal, and either an object with actions, or only --all");
            }
            cluster.removing(() -> send(cluster, object, removesAll ? List.of("") : actions, true));
            say(
                    removesAll
                            ? "removed the rules that allow %s something from %s"
                                    .formatted(principal, cluster.name())
                            : "removed '%s' from %s"
                                    .formatted(text(object, actions), cluster.name()));
        }
    }

    @Command(
            name = "import",
            description = "Adds the bindings that kafka-acls --list has printed, all or none.")
    static final class Import extends AclSubcommand {

        @Parameters(
                index = "0",
                paramLabel = "<file>",
                description = "The list; - is standard input.")
        private Path file = Path.of("");

        Import(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) throws IOException {
            List<RuleEntry> rules =
                    KafkaAclList.parse(
                            file.toString().equals("-")
                                    ? context().terminal().in().readAllBytes()
                                    : Files.readAllBytes(file));
            var _ = cluster.list(); // waits until the cluster is reachable
            boolean hasChanged =
                    cluster.change(ImportRulesRequest.newBuilder().addAllRules(rules).build());
            say(
                    "%s %s all bindings of the list: %s that allow, %s that deny"
                            .formatted(
                                    cluster.name(),
                                    hasChanged ? "now has" : "already has",
                                    rules.stream().filter(one -> !one.getDenies()).count(),
                                    rules.stream().filter(RuleEntry::getDenies).count()));
        }
    }
}
