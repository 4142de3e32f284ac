package proglog.course.consensus;

import io.grpc.BindableService;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import proglog.Bytes;
import proglog.consensus.Consensus;
import proglog.consensus.EngineKind;
import proglog.consensus.StateMachine;
import proglog.course.ListLog;
import proglog.course.Log;
import proglog.course.ReadersClass;
import proglog.storage.PortableFiles;

/// `./learn run 8`: a scene for each stage, played by the reader's classes.
///
/// @param storage opens the local log of a node
/// @param machine makes the state machine of a local log
/// @param command makes the command that appends some values
/// @param replicated puts a replicated log on Raft and a local log
public record Demo(
        Storage storage,
        Function<Log, StateMachine<Long>> machine,
        Function<List<byte[]>, Bytes> command,
        BiFunction<Consensus<Long>, Log, Log> replicated) {

    private static final String USAGE =
            """
            usage: ./learn run 8                    the scene of the last stage that is written
                   ./learn run 8 state-machine      the scene of that stage
                   ./learn run 8 cluster            three processes on your Raft, and a prompt
                   ./learn run 8 jraft              three nodes on SOFAJRaft; course: on your Raft\
            """;

    /// Opens a log in a folder, which exists.
    public interface Storage {

        /// The log, with the records that it had when it was closed.
        Log open(Path folder) throws IOException;
    }

    /// Shows what the arguments of `./learn run 8` ask for. Exits if they are not understood.
    public void run(String... arguments) throws IOException {
        List<String> words = List.of(arguments);
        switch (String.join(" ", words)) {
            case "" -> showTheLast();
            case "jraft", "replicated-log jraft", "8i jraft" -> cluster(EngineKind.JRAFT);
            case "course", "replicated-log course", "replicated-log", "8i course", "8i" ->
                    cluster(EngineKind.COURSE);
            case "state-machine", "8h" -> restart().forEach(IO::println);
            case "cluster" -> ClusterShell.run("mylog.consensus.Main", Map.of());
            case String _ when words.size() == 3 && words.getFirst().equals("node") ->
                    ServingNode.run(
                            this,
                            (_, log) ->
                                    new ReadersClass("grpc.LogService")
                                            .create(BindableService.class, log),
                            words.get(1),
                            Path.of(words.get(2)));
            case "help" -> IO.println(USAGE);
            default -> {
                System.err.println(USAGE);
                System.exit(2);
            }
        }
    }

    private void showTheLast() throws IOException {
        if (hasReplicatedLog()) {
            cluster(EngineKind.COURSE);
            return;
        }
        try {
            List<String> scene = restart();
            IO.println("stage state-machine");
            scene.forEach(IO::println);
        } catch (UnsupportedOperationException _) {
            IO.println(
                    "there is nothing to show before stage state-machine is written;"
                            + " ./learn run elections shows your own Raft\n"
                            + USAGE);
        }
    }

    private boolean hasReplicatedLog() throws IOException {
        try {
            var raft = new ScriptedRaft(_ -> CompletableFuture.completedFuture(0L));
            replicated.apply(raft, new ListLog()).append(Values.of("red"));
            return true;
        } catch (UnsupportedOperationException _) { // the starter's method
            return false;
        }
    }

    private List<String> restart() throws IOException {
        List<String> lines = new ArrayList<>();
        List<List<String>> batches =
                List.of(List.of("red"), List.of("green", "blue"), List.of("white"));
        Log log = new ListLog();
        apply(machine.apply(log), batches.subList(0, 2), log, lines);

        lines.add("`a` starts again, and Raft applies all commands from the beginning.");
        StateMachine<Long> restarted = machine.apply(log);
        apply(restarted, batches, log, lines);

        var snapshot = new ByteArrayOutputStream();
        restarted.snapshot(snapshot);
        Log other = new ListLog();
        machine.apply(other).restore(new ByteArrayInputStream(snapshot.toByteArray()));
        lines.add(
                "`b` restores `a`'s snapshot of %s bytes. Its log: %s"
                        .formatted(snapshot.size(), Values.in(other)));
        return lines;
    }

    private void apply(
            StateMachine<Long> target, List<List<String>> batches, Log log, List<String> lines)
            throws IOException {
        long index = 1;
        for (List<String> batch : batches) {
            Bytes bytes = command.apply(Values.of(batch.toArray(String[]::new)));
            long first = target.apply(index++, bytes);
            lines.add(
                    "`a` applies %s: offset %s. Its log: %s"
                            .formatted(batch, first, Values.in(log)));
        }
    }

    private void cluster(EngineKind engine) throws IOException {
        // The engines would warn of each call to the node that is stopped on purpose.
        System.getProperties().putIfAbsent("mylog.logging", "OFF");
        Path folder = Files.createTempDirectory("mylog");
        Storage inFolder = home -> storage.open(Files.createDirectories(home));
        var design = new LocalCluster.Design(engine, inFolder, machine, replicated);
        try (var cluster = new LocalCluster(design, folder, IO::println)) {
            cluster.startAll();
            String leader = cluster.awaitLeader();
            cluster.awaitSameRecords(cluster.append("red", "green") + 2);
            cluster.stop(leader);
            cluster.awaitLeader();
            long last = cluster.append("blue");
            cluster.restart(leader);
            cluster.awaitSameRecords(last + 1);
        } finally {
            delete(folder);
        }
    }

    /// Deletes a temporary directory, as far as the system allows.
    static void delete(Path folder) {
        try {
            PortableFiles.deleteTree(folder);
        } catch (IOException _) {
            // Windows keeps a file that an engine has mapped. The demo has still succeeded.
        }
    }
}
