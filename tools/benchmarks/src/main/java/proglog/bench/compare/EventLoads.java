package proglog.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import proglog.bench.Scale;
import proglog.bench.compare.ComparedLoad.Frequency;
import proglog.bench.compare.ComparedLoad.Question;
import proglog.bench.compare.events.EventClients;
import proglog.bench.compare.events.EventLoad;

/// The loads of JSON events, which only systems that serve Kafka's client take.
final class EventLoads {

    static final String TRANSACTIONS = "transactions";

    private static final List<EventLoad> ALL =
            Stream.concat(EventLoad.THROUGHPUT.stream(), Stream.of(EventLoad.STEADY)).toList();

    // In turns of the other loads.
    private static final int WRITE_TURNS = 3;
    private static final int READ_TURNS = 2;

    @FunctionalInterface
    private interface Turn {
        double[] of(EventClients clients, Scale scale) throws IOException, InterruptedException;
    }

    private EventLoads() {}

    static Map<String, ComparedLoad> all() {
        Map<String, ComparedLoad> all = new LinkedHashMap<>();
        for (EventLoad load : ALL) {
            all.put(
                    load.name(),
                    of(questions(load), (clients, scale) -> turn(load, clients, scale)));
        }
        all.put(TRANSACTIONS, transactions());
        return all;
    }

    /// The event loads among `names`.
    static List<EventLoad> among(List<String> names) {
        return ALL.stream().filter(load -> names.contains(load.name())).toList();
    }

    /// Whether one of these loads has measured `comparison`.
    static boolean measured(Comparison comparison) {
        return isOfTransactions(comparison)
                || ALL.stream().anyMatch(load -> comparison.name().startsWith(load.name() + "-"));
    }

    static boolean isOfTransactions(Comparison comparison) {
        return comparison.name().startsWith(TRANSACTIONS + "-");
    }

    private static ComparedLoad transactions() {
        return of(
                List.of(
                        new Question(
                                TRANSACTIONS + "-rate",
                                "small transactions of one producer",
                                "transactions/s",
                                false),
                        new Question(
                                TRANSACTIONS + "-p50",
                                "from a commit until a consumer has its records, p50",
                                "ms",
                                true),
                        new Question(
                                TRANSACTIONS + "-concurrent",
                                "small transactions of %s producers"
                                        .formatted(EventClients.PRODUCERS),
                                "transactions/s",
                                false)),
                (clients, scale) -> {
                    Duration time = scale.syncTime().multipliedBy(WRITE_TURNS);
                    var turn = clients.transactions(time);
                    return new double[] {
                        turn.rate(),
                        turn.millis().median(),
                        clients.concurrentTransactions(time.multipliedBy(2))
                    };
                });
    }

    private static List<Question> questions(EventLoad load) {
        String name = load.name();
        if (load.equals(EventLoad.STEADY)) {
            return List.of(
                    new Question(name + "-p50", name + ": end-to-end latency, p50", "ms", true),
                    new Question(name + "-p99", name + ": end-to-end latency, p99", "ms", true),
                    new Question(
                            name + "-cpu",
                            name + ": nodes' CPU time at 500 records/s",
                            "cores",
                            true));
        }
        return List.of(
                new Question(name + "-write", name + ": write", "records/s", false),
                new Question(
                        name + "-write-cpu",
                        name + ": nodes' CPU time per record written",
                        "µs",
                        true),
                new Question(name + "-read", name + ": read", "records/s", false),
                new Question(
                        name + "-read-cpu", name + ": nodes' CPU time per record read", "µs", true),
                new Question(
                        name + "-disk", name + ": disk per record and replica", "bytes", true));
    }

    private static double[] turn(EventLoad load, EventClients clients, Scale scale)
            throws IOException, InterruptedException {
        Duration writing = scale.syncTime().multipliedBy(WRITE_TURNS);
        if (load.equals(EventLoad.STEADY)) {
            var turn = clients.steady(writing);
            return new double[] {
                turn.millis().median(), turn.millis().percentile(99), turn.cores()
            };
        }
        var turn = clients.throughput(load, writing, scale.syncTime().multipliedBy(READ_TURNS));
        return new double[] {
            turn.writeRate(),
            turn.writeMicros(),
            turn.readRate(),
            turn.readMicros(),
            turn.diskBytes()
        };
    }

    private static ComparedLoad of(List<Question> questions, Turn turn) {
        return new ComparedLoad(
                questions,
                (_, _) -> {},
                Frequency.OFTEN,
                (contender, scale) -> {
                    Optional<EventClients> clients = contender.events();
                    try {
                        return clients.isPresent() ? turn.of(clients.get(), scale) : new double[0];
                    } catch (KafkaException failure) {
                        throw new IOException("Kafka's client failed: " + failure, failure);
                    }
                });
    }
}
