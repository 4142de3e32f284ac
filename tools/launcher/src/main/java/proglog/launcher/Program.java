package proglog.launcher;

import java.util.ArrayList;
import java.util.List;

/// A main class of the checkout that `proglog` starts. Immutable.
///
/// @param name the words that start it
record Program(String name, String module, String mainClass) {

    private static final String BENCHMARKS = "tools/benchmarks";

    private static final List<Program> ALL =
            List.of(
                    new Program("run ch01", "ch01-http-log", "proglog.http.Main"),
                    new Program("run ch03", "ch03-storage", "proglog.storage.cli.Main"),
                    new Program("run ch04", "ch04-grpc", "proglog.grpc.cli.Main"),
                    new Program("run ch05", "ch05-security", "proglog.security.cli.Main"),
                    new Program("run ch06", "ch06-observability", "proglog.observability.Main"),
                    new Program("run ch07", "ch07-discovery", "proglog.discovery.Main"),
                    new Program("run ch08", "ch08-consensus", "proglog.consensus.Main"),
                    new Program("run ch09", "ch09-loadbalance", "proglog.loadbalance.Main"),
                    new Program(
                            "example one-value",
                            "examples/one-value",
                            "proglog.examples.onevalue.Main"),
                    new Program("example graft", "examples/graft", "proglog.examples.graft.Main"),
                    new Program("example kv", "examples/kv", "proglog.examples.kv.Main"),
                    new Program("bench storage", BENCHMARKS, "proglog.bench.storage.StorageBench"),
                    new Program("bench rpc", BENCHMARKS, "proglog.bench.rpc.RpcBench"),
                    new Program("bench cluster", BENCHMARKS, "proglog.bench.cluster.ClusterBench"),
                    new Program("bench compare", BENCHMARKS, "proglog.bench.compare.CompareBench"),
                    new Program(
                            "bench partitions",
                            BENCHMARKS,
                            "proglog.bench.partitions.PartitionsBench"),
                    new Program("bench dev", BENCHMARKS, "proglog.bench.compare.others.DevBench"),
                    new Program("bench jmh", BENCHMARKS, "org.openjdk.jmh.Main"),
                    new Program("certs", "ch05-security", "proglog.security.cli.CertsCommand"),
                    new Program("client", "ch05-security", "proglog.security.cli.SecureLogClient"),
                    new Program("log", "ch03-storage", "proglog.storage.cli.LogCommand"),
                    new Program("simulate", "ch08-consensus/simulator", "proglog.raft.sim.Main"),
                    new Program("torture", "tools/torture", "proglog.torture.Main"),
                    new Program("docs", "tools/checks", "proglog.checks.RefreshReadmes"));

    static Program named(String name) {
        return of(name, "program", "");
    }

    /// The program of `command` that `word` chooses.
    ///
    /// @param kind what such a word is called in a message
    static Program of(String command, String kind, String word) {
        List<String> known = new ArrayList<>();
        for (Program program : ALL) {
            if (program.name.equals(word.isEmpty() ? command : command + " " + word)) {
                return program;
            } else if (program.name.startsWith(command + " ")) {
                known.add(program.name.substring(command.length() + 1));
            }
        }
        throw LaunchException.unknown(kind, word, known);
    }
}
