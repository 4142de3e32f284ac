package proglog.bench.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import proglog.bench.BenchAcl;
import proglog.bench.BenchProcess;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.Ports;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.rpc.LoopbackTls;
import proglog.cli.Main;
import proglog.cli.Rehearsal;

/// The time from starting a node of chapter 10 until it is ready: a single node with an empty log,
/// with and without Java's ahead-of-time cache, in turns. For one thread only.
record AgentStartTime() implements Measurement {

    private static final int MAX_ROUNDS = 9;

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(scratch.next());
        LoopbackTls.create(directory.resolve("certs")).close();
        BenchAcl.writeForRoot(directory);
        List<String> cache = cache(directory);
        List<Double> cached = new ArrayList<>();
        List<Double> plain = new ArrayList<>();
        for (int round = 0; round < Math.min(MAX_ROUNDS, scale.rounds()); round++) {
            Path place = directory.resolve("round-" + round);
            plain.add(seconds(directory, place.resolve("plain"), List.of()));
            cached.add(seconds(directory, place.resolve("cached"), cache));
        }
        return List.of(
                Figure.of(
                        "cluster-start",
                        "start of a node of chapter 10, alone with an empty log, until it is ready",
                        "s",
                        Samples.of(cached, each -> each),
                        Map.of(
                                "withoutCacheMillis",
                                1e3 * Samples.of(plain, each -> each).median(),
                                "jvmMillis",
                                BenchProcess.emptyMillis())));
    }

    // The cache only works with jars. In this mode Java fails if it cannot use the cache.
    private static List<String> cache(Path directory) throws IOException, InterruptedException {
        Path cache = directory.resolve("proglog.aot");
        Path output = directory.resolve("training");
        ProcessBuilder training =
                new ProcessBuilder(
                                BenchProcess.command(
                                        List.of("-XX:AOTCacheOutput=" + cache),
                                        jars(),
                                        Rehearsal.class,
                                        List.of("node")))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        training.environment().put("PROGLOG_ACL", directory.toString());
        training.start().waitFor();
        if (!Files.exists(cache)) {
            throw new IOException("no ahead-of-time cache: " + Files.readString(output));
        }
        return List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on");
    }

    private static String jars() {
        String classPath = System.getProperty("java.class.path");
        return Arrays.stream(classPath.split(File.pathSeparator))
                .filter(place -> place.endsWith(".jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static double seconds(Path directory, Path place, List<String> flags)
            throws IOException, InterruptedException {
        File output = Files.createDirectories(place).resolve("said").toFile();
        Ports ports = Ports.free(1).getFirst();
        List<String> arguments = new ArrayList<>(AgentCluster.arguments(directory, place, ports));
        arguments.addAll(List.of("--node-name=alone", "--bootstrap=true"));
        long start = System.nanoTime();
        try (BenchProcess node = BenchProcess.start(output, flags, jars(), Main.class, arguments)) {
            AgentCluster.awaitReady(node, ports, output);
            return RawFiles.seconds(start);
        }
    }
}
