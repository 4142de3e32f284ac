package proglog.console;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.ConfirmedOffsets;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.grpc.RemoteLog;
import proglog.loadbalance.FanOut;
import proglog.topics.MetadataCache;
import proglog.topics.TopicServer;
import proglog.topics.v1.PartitionEntry;

/// The logs that are the partitions of a topic. Their values are envelopes. Thread-safe.
///
/// @param names of the logs, by partition; none if there is no such topic
record PartitionsOfTopic(TopicServer logs, List<String> names) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CATCH_UP = Duration.ofSeconds(1);
    private static final int MAX_CONFIRMED = 256;

    /// Only a current catalogue can say that a topic does not exist.
    static PartitionsOfTopic of(TopicServer logs, String topic) {
        MetadataCache metadata = logs.topics().metadata();
        if (metadata.partitions(topic).isEmpty()) {
            metadata.refresh(Deadline.after(TIMEOUT));
        }
        return new PartitionsOfTopic(
                logs, metadata.partitions(topic).stream().map(PartitionEntry::getName).toList());
    }

    List<Integer> numbers() {
        return IntStream.range(0, names.size()).boxed().toList();
    }

    /// The channel to a replica of `partition`. Each call on it has a timeout.
    Channel channel(int partition) {
        Channel replica =
                logs.channel(names.get(partition), true, Deadline.after(TIMEOUT))
                        .orElseThrow(() -> new LogUnavailableException("the topic was deleted"));
        return ClientInterceptors.intercept(replica, new Timeout());
    }

    RecordOutcomes outcomes(int partition) {
        return RecordOutcomes.of(() -> channel(partition));
    }

    /// `records`, each with its outcome unless it is committed.
    List<TopicRecord> marked(List<TopicRecord> records) {
        Map<Integer, List<Long>> offsets =
                records.stream()
                        .collect(
                                Collectors.groupingBy(
                                        TopicRecord::partition,
                                        Collectors.mapping(
                                                TopicRecord::offset, Collectors.toList())));
        var found =
                each(
                        List.copyOf(offsets.keySet()),
                        partition ->
                                outcomes(partition).at(offsets.getOrDefault(partition, List.of())));
        return records.stream()
                .map(one ->
                        found.getOrDefault(one.partition(), Optional.empty())
                                .map(all -> all.get(one.offset()))
                                .map(one::with)
                                .orElse(one))
                .toList();
    }

    /// The log of `partition`, for reading. It need not be closed.
    CommitLog reader(int partition) {
        return logs.local(names.get(partition)).orElseGet(() -> new RemoteLog(channel(partition)));
    }

    /// The logs of `partitions` with all acknowledged records, or, where no leader confirms that
    /// within a second, with the records that the replica has. A confirmation wakes an idle
    /// partition, so a search of very many asks for none.
    ///
    /// @param onUnconfirmed gets each partition whose confirmation has failed, on any thread
    Map<Integer, Optional<CommitLog>> readers(List<Integer> partitions, IntConsumer onUnconfirmed) {
        if (partitions.size() > MAX_CONFIRMED) {
            return each(partitions, this::reader);
        }
        Deadline deadline = Deadline.after(CATCH_UP);
        return each(partitions, partition -> caughtUp(partition, deadline, onUnconfirmed));
    }

    /// Reads one record, also if it was acknowledged just now.
    LogRecord read(int partition, long offset) {
        return caughtUp(partition, Deadline.after(CATCH_UP), _ -> {}).read(offset);
    }

    private CommitLog caughtUp(int partition, Deadline deadline, IntConsumer onUnconfirmed) {
        CommitLog log = reader(partition);
        try {
            var _ = ConfirmedOffsets.of(log, deadline);
        } catch (LogUnavailableException _) {
            var _ = log.offsets(); // fails if the replica itself does not respond
            onUnconfirmed.accept(partition);
        }
        return log;
    }

    /// Calls `call` for many `partitions` at a time. A result is empty if its log has failed.
    static <T> Map<Integer, Optional<T>> each(List<Integer> partitions, IntFunction<T> call) {
        return FanOut.CALLS
                .map(partitions, partition -> Map.entry(partition, attempt(partition, call)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static <T> Optional<T> attempt(int partition, IntFunction<T> call) {
        try {
            return Optional.of(call.apply(partition));
        } catch (CommitLogException _) {
            return Optional.empty();
        }
    }

    private static final class Timeout implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(
                    method,
                    options.getDeadline() == null ? options.withDeadlineAfter(TIMEOUT) : options);
        }
    }
}
