package proglog.launcher;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The commands of `./proglog` in a checkout: each builds what is missing or stale, and names the
/// program to start. Immutable.
record Commands(Machine machine, Checkout checkout) {

    /// What a message about an unknown command lists.
    static final String KNOWN =
            "up down status kill start logs dev fault produce consume offsets positions topic"
                + " groups servers rebalance health log init serve config backup restore recover"
                + " completion run example bench image dist simulate torture test certs user acl"
                + " docs book install version jdk help";

    private static final String CHAPTER_10 = "ch10-deploy";
    private static final List<String> WITHOUT_OWN_HELP =
            List.of("run", "example", "bench", "docs", "book", "install");

    /// The program to start for the arguments `words`; empty if the work is done.
    Optional<Plan> plan(List<String> words) {
        List<String> rest = words.subList(1, words.size());
        String second = rest.isEmpty() ? "" : rest.getFirst();
        boolean isHelp = second.equals("--help") || second.equals("-h");
        switch (isHelp && WITHOUT_OWN_HELP.contains(words.getFirst()) ? "help" : words.getFirst()) {
            case "help", "--help", "-h" ->
                    machine.out().print(Text.read(root().resolve("tools/launcher/usage.txt")));
            case "version", "--version" -> {
                machine.out().println("proglog " + checkout.version());
                machine.out().println("JDK " + jvm().version());
            }
            case "jdk" -> machine.out().println(machine.javaHome());
            case "install" -> new Libraries(checkout).install(machine, rest);
            case "test" -> {
                return new TestCommand(machine, checkout).plan(rest);
            }
            default -> {
                return Optional.of(program(words, second));
            }
        }
        return Optional.empty();
    }

    private Plan program(List<String> words, String second) {
        String command = words.getFirst();
        List<String> rest = words.subList(1, words.size());
        List<String> third = words.subList(Math.min(2, words.size()), words.size());
        return switch (command) {
            case "dev",
                    "fault",
                    "up",
                    "down",
                    "status",
                    "kill",
                    "start",
                    "logs",
                    "positions",
                    "groups",
                    "servers",
                    "rebalance",
                    "init",
                    "serve",
                    "config",
                    "backup",
                    "restore",
                    "recover",
                    "user",
                    "acl",
                    "completion",
                    "topic",
                    "topics",
                    "group" ->
                    commandLine(words);
            // These are not commands: chapter 10 suggests the right one.
            case "acls", "cluster", "brokers" -> commandLine(words);
            case "produce", "consume", "offsets", "health" ->
                    isForChapter10(words)
                            ? commandLine(words)
                            : start(Program.named("client"), words);
            case "log" ->
                    isForChapter3(second) ? start(Program.named("log"), rest) : commandLine(words);
            case "run" -> start(Program.of(command, "chapter", second), third);
            case "example" -> start(Program.of(command, "example", second), third);
            case "bench" -> start(Program.of(command, "benchmark", second), third);
            case "certs", "simulate" -> start(Program.named(command), rest);
            case "torture" -> {
                refuseOnWindows(
                        "torture needs Linux: its faults are made of its signals, networks and"
                                + " disks");
                yield start(Program.named(command), rest);
            }
            case "docs" -> start(Program.named(command), List.of()).in(root());
            case "image", "dist" -> script(command, rest);
            case "book" -> book(second);
            default -> throw LaunchException.unknown("command", command, List.of(KNOWN));
        };
    }

    // Chapter 5's client builds faster. It handles a command for one server, and that command's
    // --help, until chapter 10 is built.
    private boolean isForChapter10(List<String> words) {
        for (String word : words) {
            String option = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
            if (List.of("--log", "--topic", "--json").contains(option)
                    || word.startsWith("proglog:")
                    || word.startsWith("--addr=proglog:")) {
                return true;
            }
        }
        Optional<String> named = machine.variable("PROGLOG_CLUSTER_DIR");
        return machine.variable("PROGLOG_ADDR").orElse("").startsWith("proglog:")
                || hasCluster(named.orElse(root() + "/local-cluster"))
                || (named.isEmpty() && hasCluster(root() + "/target/cluster")) // until it moves
                || checkout.areBuilt(List.of(CHAPTER_10), Checkout.MAIN);
    }

    private static boolean hasCluster(String directory) {
        return new File(directory, "cluster.properties").exists();
    }

    // Chapter 10's dump also decompresses the batches of Kafka's producers.
    private boolean isForChapter3(String second) {
        return second.equals("dump")
                ? !checkout.wasBuilt(CHAPTER_10)
                : List.of("verify", "--version", "-V").contains(second);
    }

    private Plan start(Program program, List<String> arguments) {
        new Build(machine, checkout).ensure(List.of(program.module()), Checkout.MAIN);
        return jvm().withDefault(
                        jvm().plan(), "PROGLOG_ACL", root().resolve("ch05-security/acl").toString())
                .and(List.of("-cp", classes(program.module()), program.mainClass()))
                .and(arguments);
    }

    // PROGLOG_MINE has the classes of a reader of the course, which override ours.
    private String classes(String module) {
        Optional<String> mine = machine.variable("PROGLOG_MINE");
        return (mine.isPresent() ? mine.get() + File.pathSeparator : "")
                + checkout.classPath(module);
    }

    private Plan commandLine(List<String> words) {
        // To stop the nodes, the last build will do: the sources may not compile.
        if (!words.getFirst().equals("down") || checkout.jars(CHAPTER_10).isEmpty()) {
            new Build(machine, checkout).ensure(List.of(CHAPTER_10), Checkout.MAIN);
        }
        // The ahead-of-time cache holds our classes, and not a reader's.
        List<String> jars =
                machine.variable("PROGLOG_MINE").isPresent()
                        ? List.of()
                        : checkout.jars(CHAPTER_10);
        String classPath =
                jars.isEmpty() ? classes(CHAPTER_10) : String.join(File.pathSeparator, jars);
        Optional<Path> cache = jars.isEmpty() ? Optional.empty() : cache(jars, words.getFirst());
        Plan plan = jvm().commandLine(classPath, cache, acl(), words);
        // A program that `start` has started, such as torture, has chapter 5's default already.
        boolean isDefault =
                root().resolve("ch05-security/acl")
                        .toString()
                        .equals(machine.variable("PROGLOG_ACL").orElse(""));
        return isDefault ? plan.with("PROGLOG_ACL", acl().toString()) : plan;
    }

    private Optional<Path> cache(List<String> jars, String command) {
        Path file = root().resolve("target").resolve("proglog.aot");
        long inputs =
                Math.max(
                        jvm().flags().toFile().lastModified(),
                        machine.javaHome().resolve("release").toFile().lastModified());
        inputs = Math.max(inputs, root().resolve(CHAPTER_10, "target/lib").toFile().lastModified());
        for (String jar : jars) {
            inputs = Math.max(inputs, new File(jar).lastModified());
        }
        if (file.toFile().lastModified() < inputs && List.of("up", "dev").contains(command)) {
            new AotCache(jvm(), acl(), file).make(String.join(File.pathSeparator, jars), command);
        }
        return file.toFile().lastModified() < inputs ? Optional.empty() : Optional.of(file);
    }

    // These two make files for Linux, with its tools.
    private Plan script(String name, List<String> arguments) {
        refuseOnWindows(name + " needs a shell: run it in WSL");
        if (name.equals("dist")) {
            new Build(machine, checkout).ensure(Libraries.MODULES, Checkout.MAIN);
        } else if (!arguments.contains("--help") && !arguments.contains("--built")) {
            new MavenHome(machine, root()).program(machine.err()); // the script calls the wrapper
        }
        String script = name.equals("dist") ? "downloads/build-downloads" : "container/build-image";
        return Plan.of(List.of(root().resolve(CHAPTER_10, "packaging", script).toString()))
                .and(arguments);
    }

    private void refuseOnWindows(String message) {
        if (machine.isWindows()) {
            throw LaunchException.wrongUsage(message);
        }
    }

    private Plan book(String word) {
        if (!machine.has("node") || !machine.has("npm")) {
            throw LaunchException.missingPrerequisite(
                    "the book is made by Node.js: install version 26 or newer, with npm, then try"
                            + " again");
        }
        if (!word.isEmpty() && !word.equals("serve")) {
            throw LaunchException.unknown("word after book", word, List.of("serve"));
        }
        return Plan.of(List.of("node", root().resolve("tools/book/build.js").toString()))
                .and(word.isEmpty() ? List.of() : List.of("--serve"));
    }

    // Unlike chapter 5's ACL, this one has rules for topics.
    private Path acl() {
        return root().resolve("broker/topics/acl");
    }

    private Path root() {
        return checkout.root();
    }

    private Jvm jvm() {
        return Jvm.of(machine, root());
    }
}
