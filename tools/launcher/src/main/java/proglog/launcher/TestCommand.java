package proglog.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// `./proglog test`: builds the modules of the chosen tests, and starts `tools/suite`. Immutable.
record TestCommand(Machine machine, Checkout checkout) {

    private static final List<String> RUNNER =
            List.of("tools/launcher", "course/workbook", "tools/suite");
    private static final List<String> RULES =
            List.of("course/stages", "tools/torture", "tools/checks");
    private static final List<String> OF_ALL_MODULES = List.of("--all", "--rest", "--step");
    private static final List<String> OTHER_OPTIONS =
            List.of("--slow", "--only-slow", "--times", "--jobs", "--rules", "--help");
    private static final Duration LONGEST_FORMAT_CHECK = Duration.ofMinutes(30);
    private static final int FORMAT_LINES_SHOWN = 40;

    /// If one of `words` is a Maven option, all are passed to Maven.
    Optional<Plan> plan(List<String> words) {
        for (String word : words) {
            if (word.startsWith("-")
                    && !OF_ALL_MODULES.contains(word)
                    && !OTHER_OPTIONS.contains(word)) {
                return Optional.of(maven().and(List.of("verify")).and(words));
            }
        }
        if (words.contains("--rules") && !words.contains("--help")) {
            checkRules(runner(words));
            return Optional.empty();
        }
        new Build(machine, checkout)
                .ensure(words.contains("--help") ? RUNNER : modules(words), Checkout.WITH_TESTS);
        return Optional.of(runner(words));
    }

    private Plan maven() {
        return new Maven(machine, checkout.root(), machine.err()).plan();
    }

    // The tests start nodes, which need the environment that `Jvm` sets.
    private Plan runner(List<String> words) {
        Jvm jvm = Jvm.of(machine, checkout.root());
        List<String> classes = new ArrayList<>();
        for (String module : RUNNER.reversed()) {
            classes.add(checkout.root().resolve(module, "target/classes").toString());
        }
        List<String> java = List.of(jvm.java(), "@" + jvm.flags().resolveSibling("launcher.flags"));
        return new Plan(java, Optional.empty(), jvm.plan().variables())
                .with("PROGLOG_ACL", "") // a launcher that a test calls chooses its own
                .with("PROGLOG_SYSTEM_FLAGS", "")
                .and(List.of("-cp", String.join(File.pathSeparator, classes), "proglog.suite.Main"))
                .and(words);
    }

    /// What has to be built for the tests that `words` name: chapters, examples and test classes.
    private List<String> modules(List<String> words) {
        List<String> all = checkout.modules();
        Set<String> modules = new LinkedHashSet<>(RUNNER);
        boolean isNamed = false;
        for (String word : words) {
            if (OF_ALL_MODULES.contains(word)) {
                return all;
            }
            if (!word.isEmpty() && !word.startsWith("-") && !Character.isDigit(word.charAt(0))) {
                isNamed = true;
                modules.addAll(named(word, all));
            }
        }
        if (!isNamed) {
            modules.addAll(RULES);
            for (String module : all) {
                if (module.equals(Checkout.ANSWERS)
                        || !(module.startsWith("tools")
                                || module.startsWith("course/")
                                || module.endsWith("/client"))) {
                    modules.add(module);
                }
            }
        }
        return List.copyOf(modules);
    }

    private List<String> named(String word, List<String> all) {
        List<String> modules = new ArrayList<>();
        for (String module : all) {
            if (module.equals(word)
                    || module.endsWith("/" + word)
                    || (module.startsWith(word + "-") && !module.contains("/"))) {
                if (module.startsWith("ch") && !module.contains("/")) {
                    modules.add(Checkout.ANSWERS); // a chapter's tests include its model answers
                }
                modules.add(module);
            }
        }
        if (modules.isEmpty()) {
            String file = word.substring(word.lastIndexOf('.') + 1) + ".java";
            for (String module : all) {
                String tests = module.equals(Checkout.ANSWERS) ? "course/stages/starter" : module;
                if (holds(checkout.root().resolve(tests, "src/test"), file)) {
                    modules.add(module);
                }
            }
        }
        return modules;
    }

    private static boolean holds(Path folder, String file) {
        for (String name : Text.names(folder)) {
            if (name.equals(file) || (!name.contains(".") && holds(folder.resolve(name), file))) {
                return true;
            }
        }
        return false;
    }

    // The formatter runs in parallel with the rules, and reports after them.
    private void checkRules(Plan runner) {
        buildForRules();
        Path log = checkout.root().resolve("target").resolve("format.log");
        String options = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g ";
        try {
            Files.createDirectories(log.resolveSibling(""));
            Process formatter =
                    maven().and(List.of("-B", "-q", "-T", "1C", "--fail-at-end", "spotless:check"))
                            .with("MAVEN_OPTS", options + machine.variable("MAVEN_OPTS").orElse(""))
                            .builder(machine)
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
            int ofRules = runner.run(machine);
            if (!formatter.waitFor(LONGEST_FORMAT_CHECK) || formatter.exitValue() != 0) {
                formatter.destroy();
                try (Stream<String> lines = Files.lines(log)) {
                    lines.limit(FORMAT_LINES_SHOWN).forEach(machine.out()::println);
                }
                throw LaunchException.failed(
                        1,
                        "the formatter's check failed; ./mvnw spotless:apply formats the code."
                                + " Everything it said is in "
                                + log);
            }
            machine.out().println("the code is formatted");
            if (ofRules != 0) {
                throw LaunchException.failed(ofRules, "the rules' tests failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            throw LaunchException.interrupted();
        }
    }

    // The rules read the main classes of each module, so a module that only uses a changed one need
    // not be built again.
    private void buildForRules() {
        List<String> changed = new ArrayList<>();
        for (String module : checkout.modules()) {
            boolean isNeeded = RUNNER.contains(module) || RULES.contains(module);
            if ((isNeeded || checkout.wasBuilt(module))
                    && !checkout.hasBuiltOwn(
                            module, isNeeded ? Checkout.WITH_TESTS : Checkout.MAIN)) {
                changed.add(module);
            }
        }
        if (!changed.isEmpty()) {
            new Build(machine, checkout).run(changed, Checkout.WITH_TESTS, false);
        }
    }
}
