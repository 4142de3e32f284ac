package proglog.kafkasuites;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `tools/kafka-suites/run`, which starts this class in the project's root.
@Command(
        name = "tools/kafka-suites/run",
        description = "Runs Apache Kafka's own tests against Proglog's nodes.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:exactly the listed tests failed",
            "1:another result, or a faulty entry in expected-failures.txt",
            "2:the tests could not be started"
        })
public final class Main implements Callable<Integer> {

    private static final Path HOME = Path.of("tools/kafka-suites");
    private static final List<Path> PAGES =
            List.of(
                    Path.of("docs/reference/kafka-compatibility.md"),
                    Path.of("docs/development/kafka-differences.md"));

    @Parameters(
            paramLabel = "NAME",
            description =
                    "a suite of suites.txt, a class such as TopicCommandTest, or a method such as"
                            + " TopicCommandTest.testCreate; by default all suites")
    private List<String> names = new ArrayList<>();

    @Option(names = "--jobs", description = "how many tests run at a time; by default 4")
    private int jobs = 4;

    @Option(names = "--help", usageHelp = true, description = "shows this help")
    boolean wantsHelp;

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(
                new CommandLine(new Main())
                        .setExecutionExceptionHandler(Main::explain)
                        .execute(arguments));
    }

    private static int explain(Exception failure, CommandLine line, CommandLine.ParseResult parsed)
            throws Exception {
        if (!(failure instanceof IllegalArgumentException || failure instanceof IOException)) {
            throw failure;
        }
        line.getErr().println(line.getCommandName() + ": " + failure.getMessage());
        return 2;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (jobs < 1) {
            throw new IllegalArgumentException("--jobs must be at least 1, not " + jobs);
        }
        var expected = ExpectedFailures.parse(read(HOME.resolve("expected-failures.txt")));
        List<TestMethod> all = TestMethod.discover(Section.parse(read(HOME.resolve("suites.txt"))));
        List<TestMethod> chosen = choose(all);
        Verdict verdict = new Verdict(expected);
        List<String> problems = verdict.ofList(all, manual());
        if (problems.isEmpty()) {
            Path output = HOME.resolve("target/run");
            List<TestMethod> methods = chosen.stream().filter(expected::isRun).toList();
            List<Result> results = new Run(output, methods, verdict).perform(jobs);
            System.out.println("\n" + new Counts(expected, chosen, results).table());
            System.out.println("The results and the log of each method are in " + output);
            problems = verdict.ofRun(chosen, results);
        }
        problems.stream().sorted().forEach(System.out::println);
        return problems.isEmpty() ? 0 : 1;
    }

    private List<TestMethod> choose(List<TestMethod> all) {
        for (String name : names) {
            if (all.stream().noneMatch(method -> method.isNamedBy(name))) {
                throw new IllegalArgumentException(
                        "'%s' is no suite, class or method of %s"
                                .formatted(name, HOME.resolve("suites.txt")));
            }
        }
        return all.stream()
                .filter(method -> names.isEmpty() || names.stream().anyMatch(method::isNamedBy))
                .toList();
    }

    private static Manual manual() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path page : PAGES) {
            lines.addAll(read(page));
        }
        return Manual.parse(lines);
    }

    private static List<String> read(Path file) throws IOException {
        return Files.readAllLines(file);
    }
}
