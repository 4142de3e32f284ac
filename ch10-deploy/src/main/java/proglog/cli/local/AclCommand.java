package proglog.cli.local;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.Table;
import proglog.grpc.cli.WaitNotice;
import proglog.topics.v1.CheckAccessResponse;
import proglog.topics.v1.ListAccessResponse;
import proglog.topics.v1.RuleLine;

/// `proglog acl`: lists, explains and changes the ACL rules that a cluster stores.
@Command(
        name = "acl",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "<command>",
        description =
                "Manages the ACL rules that the cluster stores. They count beside the rules in each"
                        + " node's policy file. A change returns when every node uses it.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:nothing was changed: the cluster is unavailable, or the rule is in a file",
            "2:wrong usage, a rule that is invalid or would have no effect, or no such rule",
            "3:the change may be stored, or a node has not confirmed it",
            "4:not permitted",
            "7:acl check: the ACL denies the request"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog acl add billing logs/orders produce consume",
            "  ./proglog acl add billing 'groups/billing-*' consume",
            "  ./proglog acl add billing logs/salaries all --deny",
            "  ./proglog acl add 'User:*' 'logs/*' consume --host 10.0.0.0/8",
            "  ./proglog acl check billing logs/orders produce",
            "  ./proglog acl remove billing logs/orders produce",
            "  ./proglog acl import acls-of-kafka.txt",
            "  ./proglog acl list"
        })
public final class AclCommand {

    private AclCommand() {}

    public static CommandLine commandLine(CommandContext context) {
        return new CommandLine(new AclCommand())
                .addSubcommand(new RuleCommands.Add(context))
                .addSubcommand(new RuleCommands.Remove(context))
                .addSubcommand(new RuleCommands.Import(context))
                .addSubcommand(new Check(context))
                .addSubcommand(new ListAll(context));
    }

    @Command(
            name = "check",
            description =
                    "Says whether a principal may do something, and by which rule. The exit code is"
                            + " 7 if it may not.")
    private static final class Check extends AclSubcommand {

        private static final int DENIED = 7;

        @Parameters(index = "0", paramLabel = "<principal>", description = PRINCIPAL)
        private String principal = "";

        @Parameters(
                index = "1",
                paramLabel = "<object>",
                description =
                        "logs/<topic>, groups/<group>, transactions/<id>, or * for the cluster and"
                                + " its default log.")
        private String object = "";

        @Parameters(index = "2", paramLabel = "<action>", description = ACTION)
        private String action = "";

        @Option(
                names = "--host",
                paramLabel = "<ip>",
                description = "The client's address. Without it, one that no rule names.")
        private Optional<String> host = Optional.empty();

        Check(CommandContext context) {
            super(context);
        }

        @Override
        void run(ClusterAccess cluster) {
            CheckAccessResponse found =
                    cluster.check(
                            RuleLine.newBuilder()
                                    .setPrincipal(principal)
                                    .setObject(object)
                                    .setAction(action + host.map(" from "::concat).orElse(""))
                                    .build());
            say(
                    (found.getIsAllowed() ? "allowed " : "denied ")
                            + String.join(" and ", found.getReasonsList()));
            List.copyOf(found.getNotesList()).forEach(cluster::note);
            var _ = cluster.listToShow(); // names the nodes that may decide otherwise
            exitWith(found.getIsAllowed() ? ExitCode.OK : DENIED);
        }
    }

    @Command(
            name = "list",
            description = "Prints the stored rules, and those of one node's policy file.")
    private static final class ListAll extends AclSubcommand {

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
