package proglog.console;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.topics.cluster.PartitionFigures;
import proglog.topics.v1.GetOutcomesRequest;
import proglog.topics.v1.GetOutcomesResponse;
import proglog.topics.v1.OutcomesGrpc;

/// Asks a replica which of its records are not committed. Thread-safe.
///
/// @param replica empty for the default log, which has no transactions
record RecordOutcomes(Optional<Supplier<Channel>> replica) {

    static final RecordOutcomes NONE = new RecordOutcomes(Optional.empty());

    /// The outcome of a record whose replica does not respond.
    static final String UNKNOWN = "unknown";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    static RecordOutcomes of(Supplier<Channel> replica) {
        return new RecordOutcomes(Optional.of(replica));
    }

    /// `aborted` or `undecided` for each of `offsets` that is not committed; `unknown` for all if
    /// the replica does not respond.
    Map<Long, String> at(List<Long> offsets) {
        Map<Long, String> outcomes = new HashMap<>();
        ask(offsets)
                .ifPresentOrElse(
                        found -> {
                            found.getAbortedList().forEach(one -> outcomes.put(one, "aborted"));
                            found.getUndecidedList().forEach(one -> outcomes.put(one, "undecided"));
                        },
                        () -> offsets.forEach(one -> outcomes.put(one, UNKNOWN)));
        return outcomes;
    }

    /// The lag of each position, while the replica has the offsets `held`.
    LongUnaryOperator lags(OffsetRange held) {
        long committedEnd =
                ask(List.of())
                        .filter(GetOutcomesResponse::hasCommittedEnd)
                        .map(GetOutcomesResponse::getCommittedEnd)
                        .orElse(Long.MAX_VALUE);
        return position -> PartitionFigures.lag(position, held, committedEnd);
    }

    private Optional<GetOutcomesResponse> ask(List<Long> offsets) {
        var none = Optional.of(GetOutcomesResponse.getDefaultInstance());
        var request = GetOutcomesRequest.newBuilder().addAllOffsets(offsets).build();
        try {
            return replica.map(channel ->
                            OutcomesGrpc.newBlockingStub(channel.get())
                                    .withDeadlineAfter(TIMEOUT)
                                    .getOutcomes(request))
                    .or(() -> none);
        } catch (StatusRuntimeException | LogUnavailableException _) {
            return Optional.empty();
        }
    }
}
