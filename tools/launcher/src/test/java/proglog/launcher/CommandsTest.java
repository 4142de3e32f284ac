package proglog.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which program a command starts in a built checkout. `LauncherTest` has the scripts.
final class CommandsTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "run ch01,proglog.http.Main",
        "run ch04,proglog.grpc.cli.Main",
        "run ch05,proglog.security.cli.Main",
        "run ch06,proglog.observability.Main",
        "run ch07,proglog.discovery.Main",
        "run ch08,proglog.consensus.Main",
        "run ch09,proglog.loadbalance.Main",
        "example one-value,proglog.examples.onevalue.Main",
        "example graft,proglog.examples.graft.Main",
        "example kv,proglog.examples.kv.Main",
        "certs,proglog.security.cli.CertsCommand",
        "produce,proglog.cli.Main produce",
        "consume,proglog.cli.Main consume",
        "bench storage,proglog.bench.storage.StorageBench",
        "bench rpc,proglog.bench.rpc.RpcBench",
        "bench cluster,proglog.bench.cluster.ClusterBench",
        "bench jmh,org.openjdk.jmh.Main",
        "simulate,proglog.raft.sim.Main",
        "torture,proglog.torture.Main",
        "up,proglog.cli.Main up",
        "kill,proglog.cli.Main kill",
        "status,proglog.cli.Main status",
        "serve,proglog.cli.Main serve",
        "acl,proglog.cli.Main acl",
        "produce --addr=proglog:///a,proglog.cli.Main produce --addr=proglog:///a",
        "produce --addr proglog:///a,proglog.cli.Main produce --addr proglog:///a"
    })
    void startsWhatACommandNames(String command, String started) throws IOException {
        ToyCheckout toy = new ToyCheckout(folder);
        toy.build(
                "ch01-http-log ch04-grpc ch05-security ch06-observability ch07-discovery ch08-consensus ch09-loadbalance"
                        .split(" "));
        toy.build("ch08-consensus/simulator");
        toy.build("examples/one-value", "examples/graft", "examples/kv");
        toy.build("tools/benchmarks", "tools/torture");

        Plan plan =
                Main.plan(toy.on("Linux"), List.of((command + " --option").split(" ")))
                        .orElseThrow();

        assertThat(plan.command()).endsWith((started + " --option").split(" "));
    }
}
