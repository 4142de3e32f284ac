package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Restore;
import proglog.agent.Setting;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterFiles;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.ConsoleToken;
import proglog.cli.node.LocalNode;
import proglog.cli.node.NodeLauncher;
import proglog.cli.node.RunningNode;
import proglog.cli.node.SuppliedAcl;
import proglog.cli.remote.BackupArgument;
import proglog.cli.terminal.CommandContext;
import proglog.consensus.EngineKind;
import proglog.grpc.cli.WaitNotice;
import proglog.security.cli.CertsCommand;
import proglog.text.VisibleText;

/// `proglog up`: starts a cluster on this machine.
@Command(
        name = "up",
        description = {
            "Starts a cluster on this machine: one process for each node, with mutual TLS, an ACL,"
                + " a console and a port for Kafka's clients. PROGLOG_PORT is the cluster's first"
                + " port. An existing cluster keeps its data, even if its ports change."
                + " PROGLOG_ENGINE is the Raft implementation of a new cluster: jraft, atomix or"
                + " course. The variables of a node's settings, such as PROGLOG_RETAIN_AGE, apply"
                + " to all nodes, and the cluster remembers them. Those that name a node, an"
                + " address or a file are rejected. A new cluster creates Kafka topics on first"
                + " use, unless PROGLOG_KAFKA_AUTO_CREATE is 0. The ports of listeners are those of"
                + " the first node, and 10 higher on each further one."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all nodes have joined and know the leader",
            "1:a port is in use, the directory has other files, the backup cannot be restored,"
                    + " or a node cannot start; no node was left running",
            "2:wrong usage, or a rejected setting"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./proglog up",
            "  ./proglog up 5",
            "  ./proglog up 6 --zones a,b,c",
            "  ./proglog up --restore monday.backup.gz",
            "  PROGLOG_ENGINE=course ./proglog up",
            "  PROGLOG_ELECTION_TIMEOUT=300ms ./proglog up",
            "  PROGLOG_PORT=9400 PROGLOG_CLUSTER_DIR=/tmp/second ./proglog up 1"
        })
public final class UpCommand extends LocalCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "<n>",
            description =
                    "Number of nodes. A higher number adds nodes, also to a running cluster;"
                            + " ./proglog rebalance then gives them replicas. Default: the existing"
                            + " number, or 3.")
    private Optional<Integer> nodes = Optional.empty();

    @Option(
            names = "--restore",
            paramLabel = "<file>",
            description =
                    "Create the cluster from this backup: a file or a pipe, plain or gzip."
                            + " '-' is standard input. There must be no cluster yet.")
    private Optional<Path> backup = Optional.empty();

    @Option(
            names = "--zones",
            paramLabel = "<a,b,c>",
            description =
                    "The zones that the nodes get in turn; the cluster remembers them."
                            + " Default: PROGLOG_ZONE, or none.")
    private Optional<String> zones = Optional.empty();

    public UpCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        NodeLauncher.of(context()); // fails before anything is written
        WaitNotice.waitFor("the nodes to start");
        new ClusterMove(context(), err()).run();
        ClusterFiles files = new ClusterFiles(directory());
        files.claim(); // before the lock file is made
        try (ClusterLock _ = ClusterLock.acquire(directory(), err())) {
            files.mark(); // again, in case this has waited for `down --delete`
            Optional<ClusterPlan> existing = directory().plan();
            ClusterVariables variables = ClusterVariables.of(context(), zones);
            ClusterPlan plan = wanted(existing, variables);
            variables.requireInEffect(plan);
            List<LocalNode> down = new ArrayList<>(directory().nodes(plan));
            for (RunningNode running : RunningNode.findAll(directory().nodes(plan))) {
                down.remove(running.node());
            }
            if (down.isEmpty()) {
                cluster(plan).awaitRunning();
                directory().write(plan);
                out().printf("%s already%n", summary(plan));
            } else {
                if (existing.filter(before -> before.port() != plan.port()).isPresent()) {
                    Files.writeString(
                            directory().moving(),
                            ""); // deleted when all nodes know their new ports
                }
                prepare(plan);
                if (down.size() == plan.nodes()) {
                    // An open page has sent the old token to any program on the nodes' ports.
                    var _ = new ConsoleToken(directory().path()).renew();
                }
                Optional<String> leader = cluster(plan).start(down);
                out().printf("%s; %s%n", summary(plan), describeLeader(leader));
            }
            WaitNotice.end();
            if (plan.servesKafka()) {
                new KafkaClientFiles(directory(), plan).write();
            }
            printNextSteps(plan);
            noteOpenPorts(plan, down);
            if (plan.servesKafka() && plan.nodes() > Math.max(3, existing.orElse(plan).nodes())) {
                out().println("to move replicas to the new nodes: ./proglog rebalance");
                out().flush();
            }
            return ExitCode.OK;
        }
    }

    private ClusterPlan wanted(Optional<ClusterPlan> existing, ClusterVariables variables)
            throws IOException {
        Optional<Integer> port = context().variable("PROGLOG_PORT").map(this::number);
        Optional<EngineKind> engine = variables.engine();
        Map<Setting, String> settings = variables.settings();
        if (existing.isEmpty()) {
            if (engine.orElse(EngineKind.JRAFT) == EngineKind.JRAFT) {
                settings.putIfAbsent(
                        Setting.KAFKA_AUTO_CREATE, "1"); // as beginners' programs expect
            }
            return new ClusterPlan(
                            nodes.orElse(ClusterPlan.DEFAULT_NODES),
                            port.orElse(CommandContext.DEFAULT_PORT),
                            engine.orElse(EngineKind.JRAFT),
                            settings)
                    .validated();
        }
        ClusterPlan there = existing.get();
        require(
                backup.isEmpty(),
                there,
                "to restore a backup, delete it first: ./proglog down --delete");
        int wantedPort = port.orElse(there.port());
        int wantedNodes = nodes.orElse(there.nodes());
        require(
                wantedPort == there.port() || running(there).isEmpty(),
                there,
                "to move it to port %s, stop it first: ./proglog down".formatted(wantedPort));
        require(
                wantedNodes >= there.nodes() || hasShrunk(there, wantedNodes),
                there,
                "to have only %s, %sdelete it first: ./proglog down --delete"
                        .formatted(
                                wantedNodes,
                                wantedNodes < 3
                                        ? ""
                                        : "empty the last nodes with ./proglog rebalance --without"
                                              + " <node> --yes, kill them, and wait until they have"
                                              + " left ./proglog servers; or "));
        require(
                engine.orElse(there.engine()) == there.engine(),
                there,
                "its engine is %s, to use another one delete it first: ./proglog down --delete"
                        .formatted(there.engine()));
        require(
                wantedPort == there.port() || there.engine() == EngineKind.JRAFT,
                there,
                "with the engine %s it cannot move to other ports".formatted(there.engine()));
        Map<Setting, String> wantedSettings = new HashMap<>(there.settings());
        wantedSettings.putAll(settings);
        ClusterPlan wanted =
                new ClusterPlan(wantedNodes, wantedPort, there.engine(), wantedSettings)
                        .validated();
        require(
                running(there).stream()
                        .allMatch(node -> wanted.yaml(node).equals(there.yaml(node))),
                there,
                "to change its settings, stop it first: ./proglog down");
        return wanted;
    }

    private List<LocalNode> running(ClusterPlan plan) throws IOException {
        return RunningNode.findAll(directory().nodes(plan)).stream()
                .map(RunningNode::node)
                .toList();
    }

    // Whether only the first `count` nodes run, and the others neither vote nor have replicas.
    private boolean hasShrunk(ClusterPlan there, int count) throws IOException {
        List<LocalNode> running = running(there);
        if (count < 1 || !running.equals(directory().nodes(there).subList(0, count))) {
            return false;
        }
        return ClusterMembers.ask(directory(), there, running.getFirst())
                .areAmong(running.stream().map(LocalNode::name).toList());
    }

    private void require(boolean holds, ClusterPlan there, String advice) {
        if (!holds) {
            throw new IllegalArgumentException(
                    "%s has a cluster of %s nodes from port %s on; %s"
                            .formatted(directory().path(), there.nodes(), there.port(), advice));
        }
    }

    private int number(String port) {
        try {
            return Integer.parseInt(port);
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException("PROGLOG_PORT is '%s', not a port".formatted(port));
        }
    }

    private void prepare(ClusterPlan plan) throws IOException {
        ClusterDirectory directory = directory();
        if (!Files.exists(directory.certificates().resolve("ca.pem"))) {
            makeCertificates(directory.certificates());
        }
        // The cluster gets its own copy, so that changes to it do not affect the chapters.
        SuppliedAcl.of(context()).copyTo(directory.accessModel(), directory.accessPolicy());
        if (backup.isPresent()) { // before the plan is saved, so that a failure leaves no cluster
            restore(new BackupArgument(backup.get()), plan);
            WaitNotice.waitFor("the nodes to start");
        }
        directory.write(plan);
    }

    // The first node gets the data, and the others copy it when they join.
    private void restore(BackupArgument from, ClusterPlan plan) throws IOException {
        List<LocalNode> all = directory().nodes(plan);
        Optional<TakenPort> taken = TakenPort.findAll(all);
        if (taken.isPresent()) {
            throw new IOException(taken.get().message());
        }
        LocalNode first = all.getFirst();
        Files.createDirectories(first.folder());
        Files.writeString(first.settings(), first.yaml(directory(), all, plan));
        Map<Setting, String> flags = Map.of(Setting.CONFIG_FILE, first.settings().toString());
        Restore restore = new Restore(AgentConfig.of(Configuration.read(flags, Map.of())));
        out().println(VisibleText.line(from.read(context().terminal(), restore::from)));
        out().flush();
        restore.access().forEach(line -> err().println(VisibleText.line(line)));
        restore.expiry().forEach(line -> err().println(VisibleText.line(line)));
        err().flush();
    }

    private void makeCertificates(Path folder) throws IOException {
        int exitCode =
                CertsCommand.commandLine()
                        .setOut(new PrintWriter(PrintWriter.nullWriter()))
                        .setErr(err())
                        .execute("--dir", folder.toString());
        if (exitCode != ExitCode.OK) {
            throw new IOException("no certificates in " + folder);
        }
    }

    private static String summary(ClusterPlan plan) {
        return plan.nodes() == 1 ? "1 node is up" : plan.nodes() + " nodes are up";
    }

    // A node that an earlier version has started trusts this machine until it restarts.
    private void noteOpenPorts(ClusterPlan plan, List<LocalNode> started) {
        boolean isWanted = Boolean.parseBoolean(plan.settings().get(Setting.ADMIN_TRUST_LOCAL));
        for (LocalNode node : directory().nodes(plan)) {
            if (!isWanted
                    && !started.contains(node)
                    && AdminPage.admitsAnyone(node, Duration.ofSeconds(2))) {
                err().printf(
                                "%s admits every user of this machine to its admin port until you"
                                        + " restart it: ./proglog down; ./proglog up%n",
                                node.name());
            }
        }
        err().flush();
    }

    private void printNextSteps(ClusterPlan plan) throws IOException {
        String token = new ConsoleToken(directory().path()).readOrCreate();
        for (LocalNode node : directory().nodes(plan)) {
            out().printf(
                            "  %s  %s  console %s/console#token=%s%n",
                            node.name(), node.address(), node.console(), token);
        }
        out().printf("certificates, settings, logs and data: %s%n", directory().path());
        if (plan.servesKafka()) {
            out().printf("try: ./proglog topic create orders%n");
            out().printf("     echo hello | ./proglog produce --topic orders%n");
            out().printf("     ./proglog consume --topic orders --follow%n");
            out().printf("     %s%n", new KafkaClientFiles(directory(), plan).kcatLine());
        } else { // the engine may have no topics
            out().printf("try: echo hello | ./proglog produce%n");
            out().printf("     ./proglog consume --follow%n");
        }
        // A node that a reader of the course starts again needs the reader's classes, too.
        String program =
                context().variable("PROGLOG_MINE").isEmpty() ? "./proglog" : "./learn cluster";
        out().printf("     %1$s kill 0; %1$s status; %1$s start 0%n", program);
        out().printf("     %s down%n", program);
        out().flush();
    }
}
