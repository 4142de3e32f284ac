package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import proglog.FreePorts;

/// A folder in which the commands of one page run, beside those of other pages.
final class PageDirectory {

    private static final int PORTS = 30; // ten for each node of a local cluster
    private static final String CLUSTER = "local-cluster"; // as in a reader's checkout
    private static final String SECOND_CLUSTER = "rescue-cluster"; // of the guide to backups
    private static final String FLAGS = "tools/launcher/jvm.flags";
    // A launcher works in its own folder, and compares the ages of files there.
    private static final Set<String> COPIED = Set.of("proglog", "learn", "pom.xml", "jvm.flags");
    private static final Set<String> LEFT_OUT =
            Set.of(".git", "certs", "data", "my-proglog", "target", CLUSTER, SECOND_CLUSTER);

    private PageDirectory() {}

    /// Makes `folder` look like the repository.
    static void mirror(Path root, Path folder) throws IOException {
        link(root, folder, root.resolve(FLAGS));
        // What a page starts lives for seconds: C2 and G1 would not pay.
        String quick = Files.readString(root.resolve(FLAGS)).replace("UseG1GC", "UseSerialGC");
        quick += "-XX:TieredStopAtLevel=1\n-XX:MetaspaceSize=128m\n"; // as in test.flags
        quick += "-XX:+UnlockDiagnosticVMOptions\n-XX:-BytecodeVerificationRemote\n";
        Path flags = Files.writeString(folder.resolve(FLAGS), quick);
        // A cache that is older than the flags is not used.
        Files.setLastModifiedTime(flags, Files.getLastModifiedTime(root.resolve(FLAGS)));
    }

    // Links to all entries, but the folders on the way to the file `changed` are new ones.
    private static void link(Path source, Path folder, Path changed) throws IOException {
        Files.createDirectories(folder);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(source)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (COPIED.contains(name)) {
                    Files.copy(entry, folder.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
                } else if (changed.startsWith(entry)) {
                    link(entry, folder.resolve(name), changed);
                } else if (!LEFT_OUT.contains(name)) {
                    Files.createSymbolicLink(folder.resolve(name), entry);
                }
            }
        }
    }

    /// Makes `folder` look like the repository, and runs `commands` there, which make the caches
    /// that pages may [share][#share].
    static void prepare(Path folder, String commands) throws IOException, InterruptedException {
        mirror(Repository.enclosing().root(), folder);
        Map<String, String> environment = new HashMap<>(environment(folder, freePorts()));
        environment.put("CI", "");
        try {
            Outcome outcome = Outcome.of(folder, environment, List.of("sh", "-c", commands));
            assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        } finally {
            endCluster(folder);
        }
    }

    /// Links these entries of the directory `target` in `prepared` into that of `folder`.
    static void share(Path prepared, List<String> names, Path folder) throws IOException {
        Files.createDirectory(folder.resolve("target"));
        for (String name : names) {
            Files.createSymbolicLink(folder.resolve(name), prepared.resolve(name));
        }
    }

    /// Copies the files below `source` over those below `target`.
    static void copy(Path source, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /// Ends the clusters that a page left: their nodes outlive the command that started them.
    static void endCluster(Path folder) throws IOException, InterruptedException {
        for (String name : List.of(CLUSTER, SECOND_CLUSTER)) {
            Path cluster = folder.resolve(name);
            if (Files.exists(cluster.resolve("cluster.properties"))) {
                Map<String, String> environment =
                        Map.of(
                                "PROGLOG_CLUSTER_DIR", cluster.toString(),
                                "JAVA_HOME", System.getProperty("java.home"));
                Outcome.of(folder, environment, List.of("./proglog", "down", "--delete"));
            }
        }
    }

    /// The first of a row of free ports. They have four digits, as on the pages, so that tables
    /// stay aligned.
    static int freePorts() {
        return FreePorts.row(PORTS, 2_000, 10_000).getFirst();
    }

    /// The variables that keep the commands of a page in `folder` and on its own ports.
    static Map<String, String> environment(Path folder, int firstPort) {
        Map<String, Integer> ports = ports(firstPort);
        return Map.of(
                "CI", "true", // a page makes no cache of its own
                "PROGLOG_CLUSTER_DIR", folder.resolve(CLUSTER).toString(),
                "PROGLOG_LEARN", folder.resolve("learner").toString(),
                "PROGLOG_PORT", port("8400", ports),
                "PROGLOG_GOSSIP_PORT", port("8401", ports),
                "PROGLOG_RAFT_PORT", port("8402", ports),
                "PROGLOG_ADMIN_PORT", port("8403", ports),
                "JAVA_HOME", System.getProperty("java.home"));
    }

    /// The same for `page`. The manual starts no server of a chapter, and its second cluster has
    /// other ports.
    static Map<String, String> environment(MarkdownFile page, Path folder, int firstPort) {
        Map<String, String> variables = new HashMap<>(environment(folder, firstPort));
        if (page.path().startsWith(Repository.enclosing().root().resolve("docs"))) {
            variables.keySet().removeIf(name -> name.matches("PROGLOG_\\w+_PORT"));
        }
        return variables;
    }

    /// The ports of three nodes, by those that a page prints. They are as far apart as the printed
    /// ones, since `./proglog up` counts.
    static Map<String, Integer> ports(int first) {
        Map<String, Integer> ports = new HashMap<>();
        for (int offset = 0; offset < PORTS; offset++) {
            ports.put(String.valueOf(8400 + offset), first + offset);
        }
        ports.put("8080", ports.get("8400"));
        return ports;
    }

    private static String port(String printed, Map<String, Integer> ports) {
        return String.valueOf(ports.get(printed));
    }
}
