package proglog.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Builds what a command of `proglog` needs, and shows the build's progress. Immutable.
record Build(Machine machine, Checkout checkout) {

    /// Builds `modules` unless they are up to date.
    ///
    /// @param sources [Checkout#MAIN] or [Checkout#WITH_TESTS]
    void ensure(List<String> modules, String sources) {
        if (checkout.areBuilt(modules, sources)) {
            return;
        }
        try (Turn _ = Turn.toBuild(checkout.root(), machine.err())) {
            if (!checkout.areBuilt(modules, sources)) { // another command may have built them
                run(modules, sources, hasChangedJava());
            }
        }
    }

    /// Builds `modules` unconditionally.
    ///
    /// @param isAnalysed whether Error Prone runs, which takes most of a build's time
    void run(List<String> modules, String sources, boolean isAnalysed) {
        Path log = checkout.root().resolve("target").resolve("build.log");
        PrintStream err = machine.err();
        boolean isForTests = sources.equals(Checkout.WITH_TESTS);
        String what = isForTests ? "what the tests need" : String.join(", ", modules);
        String announcement = "building " + what + "; the first time takes a few minutes";
        if (machine.isTerminal(2)) {
            err.print(announcement + " ...");
        } else if (isForTests || machine.isWindows()) {
            err.println(announcement + ", and " + log + " shows how far it is");
        }
        List<String> options =
                new ArrayList<>(isAnalysed ? List.of() : List.of("-Derrorprone.skip"));
        options.addAll(List.of("-T", "1C"));
        try {
            new Maven(machine, checkout.root(), err)
                    .build(modules, options, "the build failed", log, this::show);
        } finally {
            err.print(machine.isTerminal(2) ? Maven.CLEAR_LINE : "");
        }
    }

    private void show(Maven.Progress progress) {
        if (machine.isTerminal(2)) {
            machine.err().print(Maven.CLEAR_LINE + "building " + progress + " ...");
        } else if (machine.isWindows()) { // where the script cannot detect a terminal
            machine.err().println("  " + progress);
        }
    }

    // CI analyses commits, so only Java files that differ from the last commit need Error Prone.
    private boolean hasChangedJava() {
        if (!Files.exists(checkout.root().resolve(".git"))) {
            return false;
        }
        try {
            Process git =
                    Plan.of(List.of("git", "status", "--porcelain", "--", "*.java"))
                            .in(checkout.root())
                            .builder(machine)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            return git.getInputStream().readAllBytes().length > 0;
        } catch (IOException _) { // no git
            return false;
        }
    }
}
