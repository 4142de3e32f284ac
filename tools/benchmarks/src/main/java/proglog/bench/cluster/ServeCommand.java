package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import proglog.bench.BenchProcess;
import proglog.bench.Ports;
import proglog.cli.Main;

/// `proglog serve` as the launcher of a checkout starts it: with that checkout's classes, JVM flags
/// and ACL. Only the limit of the heap is set, to Kafka's default. Immutable.
///
/// @param checkout the root of sources that are built
public record ServeCommand(Path checkout) {

    /// The command of the sources from which this program was started.
    public static ServeCommand here() {
        return new ServeCommand(Path.of(System.getenv().getOrDefault("PROGLOG_HOME", "../..")));
    }

    /// Copies the supplied ACL into the `directory` of a cluster.
    public void copyAcl(Path directory) throws IOException {
        // Earlier versions, with which a benchmark compares this one, have it in other places.
        Path acl =
                Stream.of("broker/topics/acl", "ch10-deploy/logs/acl")
                        .map(checkout::resolve)
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElse(checkout.resolve("ch05-security/acl"));
        for (String name : List.of("model.conf", "policy.csv")) {
            Files.copy(acl.resolve(name), directory.resolve(name));
        }
    }

    /// The command of `node-<number>`, whose files are below `directory` under that name. The first
    /// node starts the cluster.
    public List<String> ofNode(Path directory, List<Ports> ports, int number) throws IOException {
        String name = "node-" + number;
        List<String> command = new ArrayList<>();
        command.add(BenchProcess.java());
        Path flags = checkout.resolve("tools/launcher/jvm.flags").toAbsolutePath();
        command.addAll(BenchProcess.withSystemFlags("@" + flags));
        command.add("-Xmx1G");
        command.addAll(List.of("-cp", BenchProcess.classPath(checkout, "ch10-deploy")));
        command.add(Main.class.getName());
        command.addAll(
                AgentCluster.arguments(directory, directory.resolve(name), ports.get(number)));
        command.add("--node-name=" + name);
        command.add(
                number == 0
                        ? "--bootstrap=true"
                        : "--start-join-addrs=127.0.0.1:" + ports.getFirst().gossip());
        return List.copyOf(command);
    }
}
