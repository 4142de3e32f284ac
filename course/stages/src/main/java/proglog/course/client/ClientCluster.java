package proglog.course.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.Log;
import proglog.course.ReadersClass;
import proglog.course.consensus.ClusterShell;
import proglog.course.consensus.ClusterShell.Command;
import proglog.course.consensus.Demo;
import proglog.course.layers.Layers;

/// `./learn run 9 cluster`: the processes and the prompt of chapter 8, with the reader's classes of
/// chapter 9 in the servers and behind the prompt.
final class ClientCluster {

    private static final int SEGMENT_BYTES = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final ReadersClass MACHINE = new ReadersClass("consensus.LogMachine");

    private ClientCluster() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments[0].equals("node")) {
            serve(arguments[1], Path.of(arguments[2]));
            return;
        }
        var config =
                new ClientConfig(
                        List.of(ClusterShell.addressOf("a")), Layers::connect, TIMEOUT, PATIENCE);
        try (Client client = new ReadersClass("client.ClusterClient").create(Client.class, config);
                SpreadReads reads = new SpreadReads(TIMEOUT, PATIENCE)) {
            var append =
                    new Command(
                            "append VALUE...   appends through your ClusterClient, whose seed is"
                                    + " `a`",
                            values -> append(client, values));
            var spread =
                    new Command(
                            "spread            reads through your resolver and balancer, of the"
                                    + " full road",
                            _ -> reads.show());
            ClusterShell.run(
                    ClientCluster.class.getName(), Map.of("append", append, "spread", spread));
        }
    }

    private static String append(Client client, List<String> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("append takes one or more values");
        }
        try {
            long offset =
                    client.append(values.stream().map(value -> value.getBytes(UTF_8)).toList());
            return "your client appends %s at offset %s".formatted(values, offset);
        } catch (IOException | RuntimeException failure) {
            return "your client throws " + failure;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "your client is interrupted";
        }
    }

    private static void serve(String name, Path folder) {
        var files = new ReadersClass("storage.FileLog");
        var replicated = new ReadersClass("consensus.ReplicatedLog");
        var service = new ReadersClass("client.ClusterService");
        var parts =
                new Demo(
                        home -> files.call(Log.class, "open", home, SEGMENT_BYTES),
                        ClientCluster::machine,
                        values -> MACHINE.call(Bytes.class, "command", values),
                        (raft, local) -> replicated.create(Log.class, raft, local));
        ClusterShell.serve(
                parts,
                (raft, log) -> service.create(BindableService.class, raft, log),
                name,
                folder);
    }

    @SuppressWarnings("unchecked") // the starter declares it a StateMachine<Long>
    private static StateMachine<Long> machine(Log local) {
        return new ReadersClass("client.ProducerMachine")
                .create(StateMachine.class, MACHINE.create(Object.class, local));
    }
}
