package proglog.torture;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.UnexpectedEndException;
import proglog.torture.progress.Patience;

/// A client that owns one name. Again and again it creates that log, appends to it, reads it back
/// and deletes it. For one thread only.
final class PartitionWriter {

    private final String name;
    private final PartitionOperator operator;
    private final Random random;
    private final ClientContext context;
    private final ViolationLog violations;
    private final Advances advances;
    private int operations;

    PartitionWriter(
            String name,
            PartitionOperator operator,
            Random random,
            ClientContext context,
            ViolationLog violations) {
        this.name = name;
        this.operator = operator;
        this.random = random;
        this.context = context;
        this.violations = violations;
        this.advances = new Advances("the writer of " + name, Patience.FAILOVER);
    }

    Advances advances() {
        return advances;
    }

    /// Works until the run is over. A log lives for `life` on average.
    void run(Duration life, long pauseMillis) throws InterruptedException {
        while (!context.isOver()) {
            NamedLog log = operator.create(name);
            PartitionLedger.Life ledger = context.ledger().created(name);
            context.figures().count("partitions created");
            Deadline end = Deadline.after(life.multipliedBy(1 + random.nextInt(9)).dividedBy(5));
            PartitionHistory history = new PartitionHistory(name);
            boolean hasPosition = false;
            while (!end.hasPassed() && context.pause(pauseMillis)) {
                append(log, history, ledger);
                if (!hasPosition && history.end() > 0) {
                    ledger.saved(
                            PartitionOperator.READER,
                            operator.insist(name, () -> operator.savePosition(log)));
                    hasPosition = true;
                }
            }
            history.check(
                            operator.insist(
                                    name, () -> PartitionOperator.readAll(log, context.patience())))
                    .forEach(violations::add);
            ledger.ends();
            operator.delete(name);
        }
    }

    private void append(NamedLog log, PartitionHistory history, PartitionLedger.Life ledger) {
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
            ledger.acknowledged(offset, message.value());
            context.figures().count("records acknowledged in partitions");
            advances.add(context.history().now());
        } catch (UnexpectedEndException refused) {
            history.refused(refused.end()).ifPresent(violations::add);
        } catch (OutcomeUnknownException _) {
            history.inDoubt(message, end);
        } catch (LogUnavailableException _) {
            // so it must not be in the log
        }
    }
}
