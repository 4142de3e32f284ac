package proglog.cli;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import proglog.StandardOutput;
import proglog.VisibleText;
import proglog.grpc.WaitNotice;
import proglog.named.v1.ChangeRulesRequest;
import proglog.named.v1.ListAccessResponse;
import proglog.named.v1.RuleLine;

/// `proglog acl`: lists and changes the ACL rules that a cluster stores.
@Command(
        name = "acl",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "<command>",
        description =
                "Manages the ACL rules that the cluster stores. They count beside the rules in each"
                        + " node's policy file. A change returns when the running nodes use it.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:nothing was changed: the cluster is unavailable, or the rule is in a file",
            "2:wrong usage, an invalid rule, or no such rule",
            "3:the change may be stored, or a running node does not use it yet",
            "4:not permitted"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog acl add billing logs/orders produce consume",
            "  ./proglog acl add billing 'groups/billing-*' consume",
            "  ./proglog acl remove billing logs/orders produce",
            "  ./proglog acl list"
        })
final class AclCommand {

    private AclCommand() {}

    static CommandLine commandLine(CommandContext context) {
        return new CommandLine(new AclCommand())
                .addSubcommand(new Add(context))
                .addSubcommand(new Remove(context))
                .addSubcommand(new ListAll(context));
    }

    private abstract static class OfCluster extends LocalCommand {

        @Mixin private final ServerOptions server;

        OfCluster(CommandContext context) {
            super(context);
            server = new ServerOptions(context);
        }

        abstract void run(ClusterAccess cluster);

        @Override
        public Integer call() throws IOException {
            try (ClusterAccess cluster = ClusterAccess.connect(server, directory(), err())) {
                run(cluster);
            }
            StandardOutput.requireWritten(out());
            return ExitCode.OK;
        }
    }

    private abstract static class OfRules extends OfCluster {

        @Parameters(
                index = "0",
                paramLabel = "<principal>",
                description =
                        "The name of a user or a certificate, also as User:<name> or CN=<name>."
                                + " User:* is every client.")
        private String principal = "";

        @Parameters(
                index = "1",
                paramLabel = "<object>",
                description =
                        "logs/<topic> or groups/<group>, where a final * matches any text; or * for"
                                + " the cluster and its default log.")
        private String object = "";

        @Parameters(
                index = "2..*",
                arity = "1..*",
                paramLabel = "<action>",
                description =
                        "produce, consume, manage or inspect; or one of Kafka's operations, such as"
                                + " describe-configs or all.")
        private List<String> actions = List.of();

        OfRules(CommandContext context) {
            super(context);
        }

        /// Returns whether anything has changed.
        boolean send(ClusterAccess cluster, boolean removes) {
            ChangeRulesRequest.Builder request =
                    ChangeRulesRequest.newBuilder().setRemoves(removes);
            actions.forEach(action ->
                    request.addRulesBuilder()
                            .setPrincipal(principal)
                            .setObject(object)
                            .setAction(action));
            var _ = cluster.list(); // waits until the cluster is reachable
            return cluster.change(request.build());
        }

        void say(String format, ClusterAccess cluster) {
            WaitNotice.end();
            String rule = String.join(" ", principal, object, String.join(" ", actions));
            out().println(VisibleText.line(format.formatted(rule, cluster.name())));
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Allows a principal some actions on an object.")
    private static final class Add extends OfRules {

        Add(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) {
            say(send(cluster, false) ? "added '%s' to %s" : "'%s' is already in %s", cluster);
        }
    }

    @Command(
            name = "remove",
            aliases = "delete",
            mixinStandardHelpOptions = true,
            description = "Removes stored rules, which also affects open connections.")
    private static final class Remove extends OfRules {

        Remove(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) {
            var _ = send(cluster, true);
            say("removed '%s' from %s", cluster);
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Prints the stored rules, and those of one node's policy file.")
    private static final class ListAll extends OfCluster {

        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) {
            ListAccessResponse all = cluster.listToShow();
            Table table = new Table("PRINCIPAL", "OBJECT", "ACTION", "SOURCE");
            add(table, all.getRulesList(), "stored");
            add(table, all.getAllowedByFileList(), "file of " + all.getNode());
            add(table, all.getDeniedByFileList(), "DENIED by the file of " + all.getNode());
            WaitNotice.end();
            table.print(out());
        }

        private static void add(Table table, List<RuleLine> lines, String source) {
            lines.stream()
                    .sorted(
                            Comparator.comparing(RuleLine::getPrincipal)
                                    .thenComparing(RuleLine::getObject))
                    .forEach(line ->
                            table.add(
                                    List.of(
                                            line.getPrincipal(),
                                            line.getObject(),
                                            line.getAction(),
                                            source)));
        }
    }
}
