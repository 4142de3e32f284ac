package proglog.course;

import java.io.File;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/// What a check can know of the reader's project and machine.
public final class Workspace {

    private Workspace() {}

    /// The project's folder, which has the reader's `Dockerfile` and `k8s`. A check only reads it.
    public static Path folder() {
        return Path.of(System.getProperty("proglog.course.project", "")).toAbsolutePath();
    }

    /// The folders of classes and the jars that the reader's program runs on. The order matters: an
    /// earlier entry replaces classes of a later one.
    ///
    /// @param readers any class that the reader wrote
    public static List<Path> classPath(Class<?> readers) {
        List<Path> entries = new ArrayList<>();
        if (readers.getClassLoader() instanceof URLClassLoader loader) {
            for (URL url : loader.getURLs()) {
                entries.add(Path.of(URI.create(url.toString())));
            }
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            entries.add(Path.of(entry).toAbsolutePath());
        }
        return entries.stream().filter(Files::exists).distinct().toList();
    }

    /// Ends the check as not run, unless this machine has what the check needs.
    ///
    /// @param variable `REQUIRE_DOCKER` or `REQUIRE_CONTEXT`; if it is `true`, the check fails
    /// @param missing what is missing, and how to get it
    public static void require(boolean isThere, String variable, String missing) {
        if (!isThere && Boolean.parseBoolean(System.getenv(variable))) {
            throw new AssertionError("%s is true, but %s".formatted(variable, missing));
        }
        if (!isThere) {
            Assumptions.abort(missing);
        }
    }
}
