package proglog.checks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/// Runs the ```console blocks of a page, and compares what they print. CONTRIBUTING.md has the
/// form.
final class PageRun {

    private PageRun() {}

    /// Runs the steps of `page` that are to run, in `folder`, and ends the cluster that they leave.
    ///
    /// @param before is told of each step before it runs
    /// @return the first difference, or an empty text
    static String difference(
            MarkdownFile page,
            Shell shell,
            Predicate<Step> isRun,
            Preparation before,
            Path folder,
            int firstPort)
            throws IOException, InterruptedException {
        Map<String, Integer> ports = PageDirectory.ports(firstPort);
        try (ShellSession session =
                ShellSession.start(
                        shell, folder, PageDirectory.environment(page, folder, firstPort))) {
            for (Step said : Step.of(page).stream().filter(isRun).toList()) {
                before.prepare(said);
                Step step = said.onPorts(ports);
                long begin = System.nanoTime();
                String difference = step.difference(page, session.run(step));
                System.out.printf(
                        Locale.ROOT,
                        "%6d ms  %s: %s%n",
                        (System.nanoTime() - begin) / 1_000_000,
                        folder.getFileName(),
                        said.command().lines().findFirst().orElse(""));
                if (!difference.isEmpty()) {
                    return "in %s, %s".formatted(shell, difference);
                }
            }
        } finally {
            PageDirectory.endCluster(folder);
        }
        return "";
    }

    /// The same for all steps of a page that needs no preparation.
    static String difference(MarkdownFile page, Shell shell, Path folder)
            throws IOException, InterruptedException {
        return difference(page, shell, _ -> true, _ -> {}, folder, PageDirectory.freePorts());
    }

    /// Makes what a step needs, and its page does not show.
    interface Preparation {
        void prepare(Step step) throws IOException;
    }
}
