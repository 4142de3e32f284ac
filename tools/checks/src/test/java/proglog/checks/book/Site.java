package proglog.checks.book;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import com.sun.net.httpserver.SimpleFileServer.OutputLevel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// The book, built from this tree and served on a port of its own. Immutable.
record Site(Path folder, HttpServer server) implements AutoCloseable {

    /// Builds it. Without Node on this machine the test is skipped, or fails where `REQUIRE_NODE`
    /// is true.
    static Site build(Path root) throws IOException, InterruptedException {
        Path log = Files.createDirectories(root.resolve("tools/book/target")).resolve("build.log");
        assertThat(node(root, log, "tools/book/build.js")).as(() -> text(log)).isZero();
        return serve(root.resolve("tools/book/target/site"));
    }

    private static Site serve(Path folder) throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer server = SimpleFileServer.createFileServer(anyPort, folder, OutputLevel.NONE);
        server.start();
        return new Site(folder, server);
    }

    /// Runs Node in `root` and returns its exit code; what it printed is in `log`.
    static int node(Path root, Path log, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of("node"), Stream.of(arguments)).toList();
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().put("BOOK_SOURCE_LINES", "40"); // most pages are sources
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            if ("true".equals(System.getenv("REQUIRE_NODE"))) {
                throw new AssertionError("node is missing: install Node.js 26", e);
            }
            return Assumptions.abort("node is missing: install Node.js 26");
        }
        if (!process.waitFor(15, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new AssertionError("not done after 15 minutes: " + command + "\n" + text(log));
        }
        return process.exitValue();
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /// Where `page` is, as a browser asks for it.
    String address(String page) {
        return "http://127.0.0.1:%s/%s".formatted(server.getAddress().getPort(), page);
    }

    /// Every page but those that show a source file, sorted.
    List<String> pages() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .filter(name -> name.endsWith(".html") && !name.equals("404.html"))
                    .filter(name -> !name.startsWith("source/"))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
