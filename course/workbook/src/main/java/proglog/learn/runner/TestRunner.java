package proglog.learn.runner;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.TagFilter.includeTags;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherExecutionRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherExecutionRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs the trials of a file, one after the other, and writes what came of each test.
///
/// A line of the file is a trial: its name, its own folders of classes, test classes, a tag
/// expression to choose among their tests, and then system properties. Tabs stand between them, and
/// `-` for no folders. A trial ends at its first failure.
public final class TestRunner {

    private static final String NOTHING = "-";

    private TestRunner() {}

    /// Runs all trials.
    ///
    /// @param args the file of trials, and the file for the results
    public static void main(String[] args) throws IOException {
        try (PrintWriter results = new PrintWriter(Files.newBufferedWriter(Path.of(args[1])))) {
            for (String line : Files.readAllLines(Path.of(args[0]))) {
                run(Arrays.asList(line.split("\t", -1)), results);
            }
            results.println("end");
        }
        System.exit(0); // whatever threads a test has left behind
    }

    private static void run(List<String> trial, PrintWriter results) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        List<String[]> properties =
                trial.stream().skip(4).map(flag -> flag.substring(2).split("=", 2)).toList();
        properties.forEach(property -> System.setProperty(property[0], property[1]));
        try (var loader = new URLClassLoader(folders(trial.get(1)), before)) {
            thread.setContextClassLoader(loader);
            CancellationToken token = CancellationToken.create();
            ResultLines lines = new ResultLines(trial.get(0), results, token::cancel);
            LauncherExecutionRequest request =
                    LauncherExecutionRequestBuilder.request(request(trial, loader))
                            .listeners(lines)
                            .cancellationToken(token)
                            .build();
            LauncherFactory.create().execute(request);
        } finally {
            thread.setContextClassLoader(before);
            properties.forEach(property -> System.clearProperty(property[0]));
        }
    }

    private static URL[] folders(String variant) throws IOException {
        List<URL> folders = new ArrayList<>();
        if (!variant.equals(NOTHING)) {
            for (String folder : variant.split(File.pathSeparator, -1)) {
                folders.add(Path.of(folder).toUri().toURL());
            }
        }
        return folders.toArray(URL[]::new);
    }

    private static LauncherDiscoveryRequest request(List<String> trial, ClassLoader loader) {
        List<DiscoverySelector> classes = new ArrayList<>();
        for (String test : trial.get(2).split(",", -1)) {
            if (!test.isEmpty()) {
                classes.add(selectClass(loader, test));
            }
        }
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(classes)
                .filters(includeTags(trial.get(3)))
                .build();
    }
}
