package proglog.checks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Machines on one switch, which has no way out. Each is a network namespace with a home folder and
/// a shell. For one thread only.
final class Machines implements AutoCloseable {

    // The machines have no SSH. Their homes are named after their addresses.
    private static final String SCP =
            """
            #!/bin/bash
            to=${*: -1}
            exec cp -r "${@:2:$#-2}" "$HOME/../${to%%:*}/${to#*:}"
            """;

    // Their programs live for seconds: the better compiler would not pay.
    private static final String JAVA =
            "#!/bin/sh\nexec '@JDK@/bin/java' -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote \"$@\"\n";

    private final Path folder;
    private final Shell shell;
    private final String prefix = "proglog-%s-".formatted(ProcessHandle.current().pid());
    private final List<String> namespaces = new ArrayList<>();
    private final Map<String, ShellSession> shells = new LinkedHashMap<>();

    /// None yet; their files will be in `folder`.
    Machines(Path folder, Shell shell) {
        this.folder = folder;
        this.shell = shell;
    }

    /// Whether this process may make them.
    static boolean arePossible(Path folder) throws IOException, InterruptedException {
        return Outcome.of(folder, Map.of(), List.of("sh", "-c", "unshare --net ip link")).exitCode()
                == 0;
    }

    /// Adds a machine, and returns its home.
    Path add(String name, String address) throws IOException, InterruptedException {
        if (namespaces.isEmpty()) {
            prepare();
        }
        String own = namespace(address);
        String hub = namespaces.getFirst();
        String port = "port" + shells.size();
        ip("-n %s link add eth0 type veth peer name %s netns %s".formatted(own, port, hub));
        ip("-n %s link set %s master br0 up".formatted(hub, port));
        ip("-n %s addr add %s/24 dev eth0".formatted(own, address));
        ip("-n %s link set eth0 up".formatted(own));
        ip("-n %s link set lo up".formatted(own));
        Path home = Files.createDirectory(folder.resolve(address));
        Map<String, String> environment =
                Map.of(
                        "CI",
                        "true", // no ahead-of-time cache: it would not pay here
                        "HOME",
                        home.toString(),
                        "JAVA_HOME",
                        folder.toString(),
                        "PROGLOG_ACL",
                        "", // not that of the sources
                        "PATH",
                        folder.resolve("bin") + ":" + System.getenv("PATH"));
        shells.put(
                name,
                ShellSession.start(
                        List.of("nsenter", "--net=/run/netns/" + own), shell, home, environment));
        return home;
    }

    private void prepare() throws IOException, InterruptedException {
        Path jdk = Path.of(System.getProperty("java.home"));
        Files.copy(jdk.resolve("release"), folder.resolve("release"));
        install("java", JAVA.replace("@JDK@", jdk.toString()));
        install("scp", SCP);
        ip("-n %s link add br0 up type bridge".formatted(namespace("switch")));
    }

    private void install(String program, String script) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(program);
        Files.writeString(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String namespace(String name) throws IOException, InterruptedException {
        ip("netns add " + prefix + name);
        namespaces.add(prefix + name);
        return prefix + name;
    }

    private void ip(String words) throws IOException, InterruptedException {
        Outcome outcome = Outcome.of(folder, Map.of(), List.of(("ip " + words).split(" ")));
        if (outcome.exitCode() != 0) {
            throw new IOException("ip %s: %s".formatted(words, outcome.printed()));
        }
    }

    /// The shell of each machine, by its name.
    Map<String, ShellSession> shells() {
        return shells;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        shells.values().parallelStream().forEach(ShellSession::close);
        for (String namespace : namespaces) {
            ip("netns delete " + namespace);
        }
    }
}
