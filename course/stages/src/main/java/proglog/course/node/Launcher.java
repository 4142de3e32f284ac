package proglog.course.node;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import proglog.consensus.EngineKind;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.Engines;
import proglog.course.RunningNode;
import proglog.storage.PortableFiles;

/// `./learn run 10`: the reader's node in processes of its own, on 127.0.0.1.
public final class Launcher {

    private static final String USAGE =
            """
            usage: ./learn run 10 [single | kills] [jraft] | pod | trace | image [name:tag] | k8s
              (nothing)  three nodes, until Ctrl-C
              single     one node, until Ctrl-C
              kills      kills nodes under load, then compares their logs with what was acknowledged
              jraft      SOFAJRaft in the place of your Raft
              pod        one node with TLS and probes (stage secure-node), until Ctrl-C
              trace      follows one append through three secure nodes (stage cluster-trace)
              image      builds the image of your Dockerfile (stage image), by default as mylog:1
              k8s        plays your manifests (stage volumes) in a model of Kubernetes\
            """;
    private static final Set<String> WORDS = Set.of("single", "kills", "jraft");
    private static final Path DATA = Path.of("data");
    private static final int LEADER_KILLS = 3;
    private static final int HIGHEST_PORT = 65_500;

    private final Class<?> main;
    private final PrintStream out = System.out;
    private volatile boolean isStopping; // by a signal, so failures are its consequences

    private Launcher(Class<?> main) {
        this.main = main;
    }

    /// Does what `arguments` say, and returns the exit code: 0 if all is well, 1 if the cluster is
    /// not, and 2 for wrong arguments.
    ///
    /// @param main the calling class, which is also the main class of each node's process
    public static int run(
            Class<?> main,
            RunningNode.Starter nodes,
            Function<ClientConfig, Client> clients,
            String... arguments) {
        List<String> words = List.of(arguments);
        if (words.indexOf(NodeProcess.COMMAND) == 0) {
            NodeProcess.run(nodes, words);
        }
        if (words.equals(List.of("pod")) || (words.indexOf("image") == 0 && words.size() <= 2)) {
            return runPod(main, words);
        }
        if (words.equals(List.of("trace"))) {
            return trace(main, clients);
        }
        if (words.equals(List.of("k8s"))) {
            return ManifestChecks.show();
        }
        if (!WORDS.containsAll(words) || words.containsAll(List.of("single", "kills"))) {
            System.err.println(USAGE);
            return 2;
        }
        return new Launcher(main).run(words, clients);
    }

    private static int trace(Class<?> main, Function<ClientConfig, Client> clients) {
        try {
            Path folder = DATA.resolve("trace");
            PortableFiles.deleteTree(folder);
            Trace trace = TraceRun.follow(main, clients, folder, System.out::println);
            trace.lines().forEach(System.out::println);
            System.out.println("nodes that apply the append in this trace: " + trace.appliers());
            return 0;
        } catch (IOException failure) {
            System.err.println(failure.getMessage());
            return 1;
        }
    }

    // By name, because the reader's Main may be older than the class Pod.
    private static int runPod(Class<?> main, List<String> words) {
        try {
            Class<?> pod =
                    Class.forName(main.getPackageName() + ".Pod", false, main.getClassLoader());
            if (words.getFirst().equals("image")) {
                Path context = Path.of("target", "image");
                PortableFiles.deleteTree(context);
                String tag = words.size() == 2 ? words.getLast() : "mylog:1";
                System.out.println("building " + tag + " from " + context.toAbsolutePath());
                System.out.println("built " + Image.build(pod, tag, context));
            } else {
                System.setProperty("MYLOG_NAME", "localhost");
                System.setProperty("MYLOG_BIND", Layout.HOST.getHostAddress());
                // Raft's files hold the voter's address.
                String data = port() == PodProcess.USUAL_PORT ? "pod" : "pod-" + port();
                System.setProperty("MYLOG_DATA", DATA.resolve(data).toString());
                System.setProperty(PodProcess.FIRST_PORT, String.valueOf(port()));
                System.setProperty(
                        "MYLOG_CERTS", Engines.certificates(DATA.resolve("certs")).toString());
                pod.getMethod("main", String[].class).invoke(null, (Object) new String[0]);
            }
            return 0;
        } catch (IOException
                | ReflectiveOperationException
                | UnsupportedOperationException failure) {
            System.err.println(failure);
            return 1;
        }
    }

    private int run(List<String> words, Function<ClientConfig, Client> clients) {
        EngineKind engine = words.contains("jraft") ? EngineKind.JRAFT : EngineKind.COURSE;
        try {
            return words.contains("kills")
                    ? kills(engine, clients)
                    : serve(engine, words.contains("single"));
        } catch (IOException failure) {
            if (!isStopping) {
                System.err.println(failure.getMessage());
            }
            return 1;
        }
    }

    private int serve(EngineKind engine, boolean isSingle) throws IOException {
        int port = port();
        // Raft's files belong to one engine, and hold the voters with their addresses.
        Path folder =
                DATA.resolve("%s-%s-%s".formatted(isSingle ? "single" : "cluster", engine, port));
        Layout layout = Layout.from(port, isSingle ? 1 : 3, engine, folder);
        try (Processes processes = open(layout)) {
            new Supervisor(processes, layout, out).run();
        }
        return 0;
    }

    private static int port() throws IOException {
        String text = System.getenv().getOrDefault("PROGLOG_PORT", "8400");
        int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IOException(
                    "PROGLOG_PORT is '%s', must be from 1 to %s".formatted(text, HIGHEST_PORT));
        }
        return port;
    }

    private int kills(EngineKind engine, Function<ClientConfig, Client> clients)
            throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(DATA), "kills-");
        List<Audit> audits;
        try (Processes processes = open(Layout.onFreePorts(engine, folder))) {
            audits = Kills.run(processes, clients, LEADER_KILLS, out::println);
        } catch (IOException failure) {
            throw new IOException(
                    "no verdict: " + failure.getMessage() + "\n" + kept(folder), failure);
        }
        audits.forEach(audit -> out.println(audit.summary()));
        if (audits.stream().allMatch(Audit::isClean)) {
            out.println("every acknowledged record is on every node, once and in its place");
            PortableFiles.deleteTree(folder);
            return 0;
        }
        audits.stream().flatMap(audit -> audit.examples().stream()).forEach(out::println);
        out.println("FAILED; " + kept(folder));
        return 1;
    }

    private static String kept(Path folder) {
        return "the nodes' files and output are in " + folder;
    }

    private Processes open(Layout layout) throws IOException {
        Processes processes = Processes.open(main, layout);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(
                                () -> {
                                    isStopping = true;
                                    processes.close();
                                },
                                "stop-nodes"));
        return processes;
    }
}
