package proglog.bench.compare.others;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import proglog.Deadline;
import proglog.FreePorts;
import proglog.bench.Await;
import proglog.bench.Logging;
import proglog.bench.MachineInfo;
import proglog.bench.Numbers;
import proglog.bench.ResidentMemory;
import proglog.bench.Samples;
import proglog.bench.Scratch;
import proglog.storage.PortableFiles;

/// `proglog bench dev`: the start, the memory and the time for [ApplicationTests] of `proglog dev`,
/// beside one broker of Kafka.
@Command(
        name = "proglog bench dev",
        mixinStandardHelpOptions = true,
        description = {
            "Starts ./proglog dev and a single Kafka broker in turn, each with an empty directory,"
                + " and prints a table of medians and ranges. The time runs from the start of the"
                + " process until Kafka's producer has an acknowledgement from a new topic. Kafka's"
                + " directory is formatted before that. After another start, each runs the tests of"
                + " a small application. The first round is not counted. Needs Linux."
        })
public final class DevBench implements Callable<Integer> {

    private static final int RECORDS = 100_000;
    private static final int RECORD_BYTES = 1_000;
    private static final int PLAIN_TESTS = 20;
    private static final String TOPIC = "orders";

    @Option(names = "--rounds", paramLabel = "N", description = "Starts of each (default: 5).")
    private int rounds = 5;

    private record Start(
            double seconds,
            double firstMebibytes,
            double lastMebibytes,
            double anonymousMebibytes) {}

    private record Tests(
            double first, double transaction, double plain, double classic, double epochs) {}

    private record Round(Start start, Tests tests) {}

    /// A broker whose process began at `nanos`.
    private record Launch(long nanos, Server server, int port) {

        String address() {
            return "127.0.0.1:" + port;
        }

        void awaitPort() throws IOException, InterruptedException {
            Await.until(
                    "an open port",
                    Duration.ofMinutes(5), // the launcher may have to build
                    () -> {
                        server.requireAlive();
                        new Socket(InetAddress.ofLiteral("127.0.0.1"), port).close();
                        return true;
                    });
        }
    }

    private DevBench() {}

    /// Runs the command line, and exits with its exit code.
    public static void main(String[] args) {
        Logging.toStandardError();
        System.exit(new CommandLine(new DevBench()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        KafkaPrograms kafka = new KafkaPrograms(ServerPrograms.here().kafka());
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        MachineInfo machine = MachineInfo.here(temporary);
        List<Round> ours = new ArrayList<>();
        List<Round> theirs = new ArrayList<>();
        try (Scratch scratch = Scratch.create(temporary, 1L << 30)) {
            for (int round = 0; round <= Math.max(1, rounds); round++) {
                ours.add(
                        new Round(
                                measure(startOurs(scratch.next())),
                                test(startOurs(scratch.next()))));
                theirs.add(
                        new Round(
                                measure(startKafka(kafka, scratch.next())),
                                test(startKafka(kafka, scratch.next()))));
            }
        }
        ours.removeFirst(); // it has warmed the client and the page cache, and made our AOT cache
        theirs.removeFirst();
        System.out.printf("%s%n%n", machine);
        System.out.printf("| | `proglog dev` | Kafka %s | ratio |%n", kafka.version());
        System.out.println("|---|---:|---:|---:|");
        print("time to the first acknowledged record, s", ours, theirs, one -> one.start.seconds);
        print("resident memory at that time, MiB", ours, theirs, one -> one.start.firstMebibytes);
        print(
                "the same after writing and reading 100 MB",
                ours,
                theirs,
                one -> one.start.lastMebibytes);
        print("of which not in mapped files", ours, theirs, one -> one.start.anonymousMebibytes);
        print("the start and the first test, s", ours, theirs, one -> one.tests.first);
        print("the first test with a transaction, s", ours, theirs, one -> one.tests.transaction);
        print(PLAIN_TESTS + " further tests, s", ours, theirs, one -> one.tests.plain);
        print("a second member joins a classic group, s", ours, theirs, one -> one.tests.classic);
        print("the same with `group.protocol=consumer`, s", ours, theirs, one -> one.tests.epochs);
        return 0;
    }

    private static Launch startOurs(Path home) throws IOException {
        String launcher = Path.of(System.getenv("PROGLOG_HOME"), "proglog").toString();
        int port = FreePorts.any();
        List<String> command =
                List.of(launcher, "dev", "--port=" + port, "--rpc-port=0", "--data-dir=data");
        return new Launch(System.nanoTime(), Server.start(command, home), port);
    }

    private static Launch startKafka(KafkaPrograms kafka, Path home)
            throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.row(2);
        Files.writeString(
                Files.createDirectories(home).resolve(KafkaPrograms.SETTINGS),
                """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%2$s
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://127.0.0.1:%1$s,CONTROLLER://127.0.0.1:%2$s
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                group.initial.rebalance.delay.ms=0
                log.dirs=data
                """
                        .formatted(ports.getFirst(), ports.getLast()));
        kafka.format(List.of(home));
        return new Launch(System.nanoTime(), kafka.start(home), ports.getFirst());
    }

    private static Tests test(Launch broker)
            throws IOException, InterruptedException, ExecutionException {
        try (Server _ = broker.server) {
            broker.awaitPort();
            try (ApplicationTests tests = ApplicationTests.connect(broker.address())) {
                long[] lap = {broker.nanos};
                tests.writeAndRead("first", false);
                double first = secondsSince(lap);
                tests.writeAndRead("transaction", true);
                double transaction = secondsSince(lap);
                for (int test = 0; test < PLAIN_TESTS; test++) {
                    tests.writeAndRead("plain-" + test, false);
                }
                double plain = secondsSince(lap);
                tests.rebalance("classic");
                double classic = secondsSince(lap);
                tests.rebalance("consumer");
                return new Tests(first, transaction, plain, classic, secondsSince(lap));
            }
        } finally {
            PortableFiles.deleteTree(broker.server.home());
        }
    }

    // Begins the next lap.
    private static double secondsSince(long[] lap) {
        long began = lap[0];
        lap[0] = System.nanoTime();
        return (lap[0] - began) / 1e9;
    }

    private static Start measure(Launch broker)
            throws IOException, InterruptedException, ExecutionException {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", broker.address());
        settings.put("retry.backoff.ms", 10); // so that the client's pauses hardly count
        settings.put("retry.backoff.max.ms", 10);
        var bytes = new ByteArraySerializer();
        var record = new ProducerRecord<byte[], byte[]>(TOPIC, new byte[RECORD_BYTES]);
        try (Server server = broker.server) {
            broker.awaitPort();
            double seconds;
            double first;
            try (var producer = new KafkaProducer<>(settings, bytes, bytes)) {
                producer.send(record).get();
                seconds = (System.nanoTime() - broker.nanos) / 1e9;
                first = residentMebibytes(server);
                for (int sent = 1; sent < RECORDS; sent++) {
                    var _ = producer.send(record);
                }
            }
            consume(settings);
            return new Start(
                    seconds,
                    first,
                    residentMebibytes(server),
                    ResidentMemory.mebibytes(List.of(server.id())));
        } finally {
            PortableFiles.deleteTree(broker.server.home());
        }
    }

    private static void consume(Map<String, Object> settings) throws IOException {
        settings.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest"));
        var bytes = new ByteArrayDeserializer();
        Deadline deadline = Deadline.after(Await.TIMEOUT);
        try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
            consumer.subscribe(List.of(TOPIC));
            for (int read = 0;
                    read < RECORDS;
                    read += consumer.poll(Duration.ofSeconds(1)).count()) {
                if (deadline.hasPassed()) {
                    throw new IOException("only %s of %s records came".formatted(read, RECORDS));
                }
            }
        }
    }

    // With mapped files, of which the AOT cache is a large one.
    private static double residentMebibytes(Server server) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(server.id()), "status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                .sum();
    }

    private static void print(
            String name, List<Round> ours, List<Round> theirs, ToDoubleFunction<Round> figure) {
        Samples own = Samples.of(ours, figure);
        Samples other = Samples.of(theirs, figure);
        System.out.printf(
                "| %s | %s | %s | %s |%n",
                name, show(own), show(other), Numbers.show(own.median() / other.median()));
    }

    private static String show(Samples all) {
        return "%s (%s – %s)"
                .formatted(
                        Numbers.show(all.median()),
                        Numbers.show(all.min()),
                        Numbers.show(all.max()));
    }
}
