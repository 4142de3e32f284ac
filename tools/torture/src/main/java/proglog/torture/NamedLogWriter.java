package proglog.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.UnexpectedEndException;
import proglog.logs.v1.Retention;

/// A client that owns one name. Again and again it creates that log, appends to it, reads it back
/// and deletes it. For one thread only.
final class NamedLogWriter {

    private static final Retention KEEP_ALL = Retention.newBuilder().setBytes(0).build();
    private static final Duration PATIENCE = Duration.ofMinutes(5); // more than any episode takes
    private static final int RETRY_MILLIS = 500;

    private final String name;
    private final Proglog cluster;
    private final Random random;
    private final ClientContext context;
    private final ViolationLog violations;
    private final Advances advances;
    private int operations;

    NamedLogWriter(
            String name,
            Proglog cluster,
            Random random,
            ClientContext context,
            ViolationLog violations) {
        this.name = name;
        this.cluster = cluster;
        this.random = random;
        this.context = context;
        this.violations = violations;
        this.advances = new Advances("the writer of " + name, Advances.CONSUME_LIMIT);
    }

    Advances advances() {
        return advances;
    }

    /// Works until the run is over. A log lives for `life` on average.
    void run(Duration life, long pauseMillis) throws InterruptedException {
        while (!context.isOver()) {
            NamedLog log = insist(this::create);
            context.figures().count("named logs created");
            Deadline end = Deadline.after(life.multipliedBy(1 + random.nextInt(9)).dividedBy(5));
            NamedHistory history = new NamedHistory(name);
            while (!end.hasPassed() && context.pause(pauseMillis)) {
                append(log, history);
            }
            history.check(insist(() -> readAll(log))).forEach(violations::add);
            var _ = insist(this::delete);
        }
    }

    private NamedLog create() {
        try {
            return cluster.logs().create(name, KEEP_ALL);
        } catch (IllegalArgumentException _) { // an attempt in doubt has created it
            return cluster.log(name);
        }
    }

    private boolean delete() {
        try {
            cluster.logs().delete(name);
            return true;
        } catch (IllegalArgumentException _) { // an attempt in doubt has deleted it
            return false;
        }
    }

    private void append(NamedLog log, NamedHistory history) {
        Optional<Long> end = random.nextBoolean() ? Optional.of(history.end()) : Optional.empty();
        Message message =
                Message.of("%s %s".formatted(name, ++operations))
                        .withKey(String.valueOf(operations));
        try {
            long offset =
                    end.isPresent()
                            ? log.appendIfEndsAt(end.get(), List.of(message)).first()
                            : log.append(message);
            history.acknowledged(message, offset);
            context.figures().count("records acknowledged in named logs");
            advances.add(context.history().now());
        } catch (UnexpectedEndException refused) {
            history.refused(refused.end()).ifPresent(violations::add);
        } catch (OutcomeUnknownException _) {
            history.inDoubt(message, end);
        } catch (LogUnavailableException _) {
            // so it must not be in the log
        }
    }

    private static List<Message> readAll(NamedLog log) throws InterruptedException {
        long end = log.offsets().next();
        List<Message> all = new ArrayList<>();
        try (MessageConsumer consumer = log.consumer(0)) {
            while (all.size() < end) {
                all.add(
                        consumer.poll(Advances.CONSUME_LIMIT)
                                .orElseThrow(() -> new LogUnavailableException("no record comes"))
                                .message());
            }
        }
        return all;
    }

    private interface Call<T> {
        T make() throws InterruptedException;
    }

    // The first log needs all nodes, which an IllegalStateException says.
    private <T> T insist(Call<T> call) throws InterruptedException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            try {
                return call.make();
            } catch (LogUnavailableException
                    | OutcomeUnknownException
                    | IllegalStateException failure) {
                context.history().note("%s: %s".formatted(name, failure.getMessage()));
                if (!deadline.pause(Duration.ofMillis(RETRY_MILLIS))) {
                    throw failure;
                }
            }
        }
    }
}
