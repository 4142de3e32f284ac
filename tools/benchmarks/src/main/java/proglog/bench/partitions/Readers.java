package proglog.bench.partitions;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import proglog.bench.RawFiles;
import proglog.bench.cluster.ServeCommand;
import proglog.bench.compare.others.ThreeBrokers;
import proglog.cli.node.ProcessControl;
import proglog.security.TlsFiles;

/// Times the commands that read the wide topic from Proglog's nodes, from the start of a process
/// until its end. For one thread only.
record Readers(ThreeBrokers brokers, ServeCommand proglog, Plan plan) {

    private static final String KCAT = "kcat";
    private static final String FORMAT = "%p %o\\n";

    static boolean hasKcat() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, KCAT)));
    }

    double consumeSeconds() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(proglog.checkout().resolve("proglog").toAbsolutePath().toString());
        command.addAll(List.of("consume", "--topic", Plan.WIDE_TOPIC, "--format", FORMAT));
        command.addAll(List.of("--addr", brokers.rpcAddress()));
        command.addAll(List.of("--certs", brokers.certificates().toString()));
        return seconds("consume", command);
    }

    double kcatSeconds() throws IOException, InterruptedException {
        TlsFiles root = TlsFiles.in(brokers.certificates(), "root");
        return seconds(
                KCAT,
                List.of(
                        KCAT,
                        "-Ceq",
                        "-t" + Plan.WIDE_TOPIC,
                        "-f" + FORMAT,
                        "-b" + brokers.clientSettings().get("bootstrap.servers"),
                        "-Xsecurity.protocol=ssl",
                        "-Xssl.ca.location=" + root.authority(),
                        "-Xssl.certificate.location=" + root.certificate(),
                        "-Xssl.key.location=" + root.key()));
    }

    private double seconds(String name, List<String> command)
            throws IOException, InterruptedException {
        Path output = brokers.certificates().resolveSibling(name + ".out");
        Path errors = output.resolveSibling(name + ".err");
        long start = System.nanoTime();
        Process process =
                new ProcessBuilder(command)
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile())
                        .start();
        try (var _ = ProcessControl.ofChild(process)) {
            if (!process.waitFor(plan.patience())) {
                throw new IOException(
                        "%s has not ended in %s s".formatted(name, plan.patience().toSeconds()));
            }
        }
        double seconds = RawFiles.seconds(start);

        int read = Set.copyOf(Files.readAllLines(output)).size();
        int written = plan.wide() * Plan.WIDE_RECORDS;
        if (process.exitValue() != 0 || read != written) {
            throw new IOException(
                    "%s has read %s of %s records, and exited with code %s: %s"
                            .formatted(
                                    name,
                                    read,
                                    written,
                                    process.exitValue(),
                                    Files.readString(errors).strip()));
        }
        return seconds;
    }
}
