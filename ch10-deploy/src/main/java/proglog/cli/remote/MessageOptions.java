package proglog.cli.remote;

import io.grpc.Channel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.OffsetRange;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.cli.Escapes;
import proglog.grpc.cli.LogConnection;
import proglog.loadbalance.Message;
import proglog.loadbalance.Topic;
import proglog.logs.v1.LogInfo;

/// The options of `produce` that give the records of a partition keys and headers. Not thread-safe.
public final class MessageOptions extends LogOptions {

    @Option(
            names = "--key",
            paramLabel = "<text>",
            description = "With --log or --topic: the key of all records.")
    private Optional<String> key = Optional.empty();

    @Option(
            names = {"-K", "--key-delimiter"},
            paramLabel = "<text>",
            description =
                    "With --log or --topic: each line has its key before the first"
                            + " <text>, such as : or \\t. A line without <text> has no key, or"
                            + " the key of --key. The input is read as text: UTF-16 is converted"
                            + " to UTF-8, and byte-order marks and the CR of CRLF are dropped.")
    private Optional<String> delimiter = Optional.empty();

    @Option(
            names = {"-H", "--record-header"},
            paramLabel = "<name=value>",
            description = "With --log or --topic: a header of all records; repeatable.")
    private List<String> recordHeaders = List.of();

    @Option(
            names = {"-J", "--json"},
            description =
                    "Each line is a record as consume -J prints it, with its key, headers, value"
                            + " and timestamp, and with --topic its partition. Blank lines are"
                            + " skipped.")
    private boolean readsJson;

    @Option(
            names = "--repartition",
            description =
                    "With -J and --topic: choose each record's partition by its key, and not by"
                            + " its field \"partition\".")
    private boolean repartitions;

    @Option(
            names = "--null",
            paramLabel = "<text>",
            description =
                    "With --log or --topic: append a null value (a tombstone) in place of a value"
                            + " that equals <text>, which may be empty.")
    private Optional<String> nullText = Optional.empty();

    public MessageOptions(CommandContext context) {
        super(context);
    }

    @Override
    public LogConnection connect() throws IOException {
        if (repartitions && !(readsJson && topic().isPresent())) {
            throw new IllegalArgumentException("--repartition needs -J and --topic");
        }
        if (!hasPartitions()
                && (key.isPresent()
                        || delimiter.isPresent()
                        || nullText.isPresent()
                        || !recordHeaders.isEmpty())) {
            throw MessageSender.needsTopic();
        }
        if (!hasPartitions() && !readsJson) {
            return super.connect();
        }
        Function<Bytes, Optional<InputRecord>> parser = parser();
        if (topic().isPresent()) {
            ClusterConnection cluster = cluster();
            return new Wrapping(
                    cluster,
                    () -> toTopic(checked(parser, cluster, topic().orElseThrow()), cluster));
        }
        LogConnection log = super.connect();
        return new Wrapping(
                log,
                () ->
                        hasPartitions() && log instanceof ClusterConnection cluster
                                ? MessageSender.toPartition(
                                        checked(parser, cluster, log().orElseThrow()), log.sender())
                                : MessageSender.toDefaultLog(parser, log.sender()));
    }

    private MessageSender toTopic(
            Function<Bytes, Optional<InputRecord>> parser, ClusterConnection cluster) {
        Topic topic = cluster.cluster().topic(topic().orElseThrow());
        UnaryOperator<InputRecord> placed =
                repartitions ? InputRecord::withoutPartition : fitting(topic);
        return MessageSender.toTopic(line -> parser.apply(line).map(placed), topic.producer());
    }

    private static UnaryOperator<InputRecord> fitting(Topic topic) {
        AtomicInteger count = new AtomicInteger(1);
        return record -> {
            int partition = record.partition().orElse(0);
            if (partition >= count.get()) {
                int known = topic.partitions().size();
                count.set(partition < known ? known : topic.confirmedPartitions().size());
            }
            if (partition >= count.get()) {
                throw new IllegalArgumentException(
                        ("the record is from partition %s, and the last partition of '%s' is %s;"
                             + " copy into a topic with as many partitions as the source, or add"
                             + " --repartition")
                                .formatted(partition, topic.name(), count.get() - 1));
            }
            return record;
        };
    }

    // A server would reject the whole batch, without saying which line is wrong.
    private static Function<Bytes, Optional<InputRecord>> checked(
            Function<Bytes, Optional<InputRecord>> parser, ClusterConnection cluster, String log) {
        LogInfo info = cluster.cluster().logs().describe(log);
        boolean needsKeys = info.getSettingsOrDefault("cleanup.policy", "").contains("compact");
        long limit = Long.parseLong(info.getSettingsOrDefault("max.message.bytes", "-1"));
        return line ->
                parser.apply(line)
                        .map(record -> {
                            if (needsKeys && record.message().key().isEmpty()) {
                                throw new IllegalArgumentException(
                                        "the log is compacted, so each record needs a key; see"
                                                + " --key and --key-delimiter");
                            }
                            if (limit >= 0 && record.toEnvelope().length() > limit) {
                                throw new IllegalArgumentException(
                                        "the record exceeds the topic's max.message.bytes, which is"
                                                + " "
                                                + limit);
                            }
                            return record;
                        });
    }

    private Function<Bytes, Optional<InputRecord>> parser() {
        if (readsJson && (delimiter.isPresent() || nullText.isPresent())) {
            throw new IllegalArgumentException(
                    "with -J, keys and null values are part of the JSON: remove -K and --null");
        }
        Bytes between = keyDelimiter().orElse(Bytes.EMPTY);
        if (delimiter.isPresent() && between.isEmpty()) {
            throw new IllegalArgumentException("--key-delimiter is empty");
        }
        Message usual =
                new Message(
                        key.map(Bytes::utf8),
                        recordHeaders.stream().map(MessageOptions::header).toList(),
                        Bytes.EMPTY);
        if (readsJson) {
            return line ->
                    JsonMessages.parse(line)
                            .map(record -> record.with(merged(record.message(), usual)));
        }
        Optional<Bytes> tombstone = nullText.map(Escapes::decode);
        return line -> {
            Message message = message(line, between, usual);
            return Optional.of(
                    InputRecord.of(
                            tombstone.filter(message.value()::equals).isPresent()
                                    ? new Message(message.key(), message.headers(), Bytes.NULL)
                                    : message));
        };
    }

    private static Message merged(Message message, Message usual) {
        return new Message(
                message.key().or(usual::key),
                Stream.concat(message.headers().stream(), usual.headers().stream()).toList(),
                message.value());
    }

    @Override
    public boolean readsJson() {
        return readsJson;
    }

    @Override
    public Optional<Bytes> keyDelimiter() {
        return delimiter.map(Escapes::decode);
    }

    @Override
    String forOtherPartitions() {
        return key.isEmpty() && delimiter.isEmpty()
                ? super.forOtherPartitions()
                : "use --topic, which chooses the partition by the key: here all keys go to"
                        + " this one";
    }

    private static Map.Entry<String, Bytes> header(String typed) {
        int equals = typed.indexOf('=');
        if (equals < 1) {
            throw new IllegalArgumentException("--record-header is name=value, not " + typed);
        }
        return Map.entry(typed.substring(0, equals), Bytes.utf8(typed.substring(equals + 1)));
    }

    private static Message message(Bytes line, Bytes between, Message usual) {
        int length = between.length();
        for (int at = 0; length > 0 && at + length <= line.length(); at++) {
            if (line.byteAt(at) == between.byteAt(0) && line.slice(at, length).equals(between)) {
                Bytes value = line.slice(at + length, line.length() - at - length);
                return new Message(Optional.of(line.slice(0, at)), usual.headers(), value);
            }
        }
        return new Message(usual.key(), usual.headers(), line);
    }

    private record Wrapping(LogConnection target, Supplier<Sender> senders)
            implements LogConnection {

        @Override
        public Sender sender() {
            return senders.get();
        }

        @Override
        public Channel channel() {
            return target.channel();
        }

        @Override
        public CommitLog log() {
            return target.log();
        }

        @Override
        public OffsetRange offsets() {
            return target.offsets();
        }

        @Override
        public void close() {
            target.close();
        }
    }
}
