package proglog.checks;

import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs the tests in a directory of the class path, but not those that need containers. It fails if
/// one fails, or if there is none. `java` runs it from this file, so it uses no other class of
/// ours.
final class JUnitMain {

    private JUnitMain() {}

    /// What the class path needs besides the tests' own libraries.
    static Path launcherJar() {
        return Path.of(
                URI.create(
                        LauncherFactory.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()));
    }

    static void main(String[] arguments) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        DiscoverySelectors.selectClasspathRoots(
                                                Set.of(Path.of(arguments[0]))))
                                .filters(TagFilter.excludeTags("external"))
                                .configurationParameter(
                                        "junit.jupiter.execution.timeout.testable.method.default",
                                        "120 s")
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        PrintWriter out = new PrintWriter(System.out, true, System.out.charset());
        summary.printFailuresTo(out);
        summary.printTo(out);
        System.exit(
                summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0
                        ? 0
                        : 1);
    }
}
