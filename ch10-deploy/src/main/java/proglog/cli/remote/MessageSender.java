package proglog.cli.remote;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.grpc.cli.LogConnection;
import proglog.grpc.cli.LogConnection.Appended;
import proglog.loadbalance.Message;
import proglog.loadbalance.TopicProducer;

/// Turns the lines of `produce` into messages, and sends those up to the first invalid line. Not
/// thread-safe.
final class MessageSender implements LogConnection.Sender {

    private static final Appended BLANK = new Appended(OptionalInt.empty(), new OffsetRange(0, 0));

    private interface Destination {
        List<CompletableFuture<Appended>> send(List<InputRecord> messages)
                throws InterruptedException;
    }

    private final Function<Bytes, Optional<InputRecord>> parser; // empty for a blank line
    private final Destination destination;
    private final Runnable finish;
    private boolean hasFailed;

    private MessageSender(
            Function<Bytes, Optional<InputRecord>> parser,
            Destination destination,
            Runnable finish) {
        this.parser = parser;
        this.destination = destination;
        this.finish = finish;
    }

    static MessageSender toTopic(
            Function<Bytes, Optional<InputRecord>> parser, TopicProducer topic) {
        return new MessageSender(
                parser,
                messages ->
                        messages.stream()
                                .map(one ->
                                        topic.send(
                                                        one.message(),
                                                        one.partition(),
                                                        one.timestampMillis())
                                                .thenApply(MessageSender::appended))
                                .toList(),
                () -> {});
    }

    static MessageSender toPartition(
            Function<Bytes, Optional<InputRecord>> parser, LogConnection.Sender log) {
        return new MessageSender(
                parser,
                messages -> log.append(messages.stream().map(InputRecord::toEnvelope).toList()),
                log::finish);
    }

    static MessageSender toDefaultLog(
            Function<Bytes, Optional<InputRecord>> parser, LogConnection.Sender log) {
        return new MessageSender(
                line -> parser.apply(line).map(MessageSender::requirePlain),
                messages ->
                        log.append(messages.stream().map(one -> one.message().value()).toList()),
                log::finish);
    }

    private static Appended appended(TopicProducer.Receipt receipt) {
        return new Appended(
                OptionalInt.of(receipt.partition()),
                new OffsetRange(receipt.offset(), receipt.offset() + 1));
    }

    private static InputRecord requirePlain(InputRecord record) {
        Message message = record.message();
        if (message.key().isPresent() || !message.headers().isEmpty() || message.value().isNull()) {
            throw needsTopic();
        }
        return record;
    }

    static IllegalArgumentException needsTopic() {
        return new IllegalArgumentException(
                "the default log has no keys, headers or null values: add --log or --topic");
    }

    @Override
    public List<CompletableFuture<OffsetRange>> send(List<Bytes> lines)
            throws InterruptedException {
        return append(lines).stream().map(result -> result.thenApply(Appended::offsets)).toList();
    }

    /// A blank or invalid line has a result of its own, so that the results count the lines.
    @Override
    public List<CompletableFuture<Appended>> append(List<Bytes> lines) throws InterruptedException {
        List<CompletableFuture<Appended>> results = new ArrayList<>();
        Iterator<Bytes> rest = lines.iterator();
        while (rest.hasNext() && !hasFailed) {
            List<InputRecord> messages = new ArrayList<>();
            Optional<CompletableFuture<Appended>> unsent = parse(rest, messages);
            results.addAll(messages.isEmpty() ? List.of() : destination.send(messages));
            unsent.ifPresent(results::add);
        }
        return results;
    }

    // Stops after a line that holds no message, and returns the result of that line.
    private Optional<CompletableFuture<Appended>> parse(
            Iterator<Bytes> lines, List<InputRecord> messages) {
        try {
            while (lines.hasNext()) {
                Optional<InputRecord> message = parser.apply(lines.next());
                if (message.isEmpty()) {
                    return Optional.of(CompletableFuture.completedFuture(BLANK));
                }
                messages.add(message.get());
            }
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            hasFailed = true;
            return Optional.of(CompletableFuture.failedFuture(invalid));
        }
    }

    @Override
    public void finish() {
        finish.run();
    }
}
