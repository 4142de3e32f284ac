package proglog.topics.replicas;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import proglog.Batch;
import proglog.Bytes;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.ReplicatedLog;
import proglog.grpc.LogService;
import proglog.logs.v1.AppendIfRequest;
import proglog.logs.v1.AppendIfResponse;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.DeletePositionResponse;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.TrimLogRequest;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.partition.BatchHeader;
import proglog.topics.partition.MarkerRecord;
import proglog.topics.partition.Partition;
import proglog.topics.partition.UncommittedLog;
import proglog.topics.replicas.Replica.Values;
import proglog.v1.GetOffsetsResponse;

/// The calls of `logs.v1.Logs` that a replica serves, and that the default log does not have.
/// Thread-safe.
final class ReplicaService extends LogsGrpc.LogsImplBase {

    private static final int MAX_VALUES = 100_000;
    private static final Duration PAUSE = Duration.ofMillis(2);

    private final UncommittedLog view;
    private final Partition partition;
    private final ReplicatedLog log;
    private final Values values;
    private final PositionsService positions;

    ReplicaService(UncommittedLog view, Values values, PositionsService positions) {
        this.view = view;
        this.partition = view.partition();
        this.log = partition.log();
        this.values = values;
        this.positions = positions;
    }

    @Override
    public void appendIf(AppendIfRequest request, StreamObserver<AppendIfResponse> responses) {
        Calls.respond(
                responses,
                () -> append(request, LogService.deadline().atMost(CatalogueEditor.PATIENCE)));
    }

    private AppendIfResponse append(AppendIfRequest request, Deadline deadline) {
        if (request.getEnd() < 0
                || request.getRequestId() == 0
                || request.getValuesCount() > MAX_VALUES) {
            throw new IllegalArgumentException(
                    "AppendIf needs an offset, a request_id other than 0, and at most %s values"
                            .formatted(MAX_VALUES));
        }
        BatchHeader condition =
                new BatchHeader.ExpectedEnd(request.getEnd(), request.getRequestId());
        Batch batch = envelopes(request);
        do {
            Optional<AppendIfResponse> response =
                    tryAppend(batch, condition, deadline)
                            .or(() -> explain(request, condition, deadline));
            if (response.isPresent()) {
                return response.get();
            }
        } while (deadline.pause(PAUSE)); // records are in flight, and may or may not be committed
        throw new LogUnavailableException("the leader does not know yet where the log ends");
    }

    private Batch envelopes(AppendIfRequest request) {
        return Batch.of(
                request.getValuesList().stream()
                        .map(sent -> EnvelopedLog.stored(Bytes.wrap(sent.toByteArray()), values))
                        .toList());
    }

    private Optional<AppendIfResponse> tryAppend(
            Batch batch, BatchHeader condition, Deadline deadline) {
        try {
            return Optional.of(appended(partition.appendIf(condition, batch, deadline).next()));
        } catch (IllegalArgumentException refused) {
            if (!Rejection.UNEXPECTED_END.caused(refused)) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    // Empty if the log does end there, or has only markers from there on.
    private Optional<AppendIfResponse> explain(
            AppendIfRequest request, BatchHeader condition, Deadline deadline) {
        long offset = partition.transactions().skipTrimmedMarkers(request.getEnd());
        try {
            LogRecord there = log.read(offset, Consistency.LINEARIZABLE, deadline);
            while (MarkerRecord.is(there)) {
                there = log.read(++offset, Consistency.LOCAL, deadline);
            }
            return Optional.of(
                    BatchHeader.Codec.read(there.value()).equals(condition)
                            ? appended(offset + request.getValuesCount())
                            : rejected(view.offsets()));
        } catch (OffsetOutOfRangeException outside) {
            OffsetRange held = outside.range();
            return held.next() == offset || held.contains(offset)
                    ? Optional.empty()
                    : Optional.of(rejected(view.shown(held)));
        }
    }

    private static AppendIfResponse appended(long end) {
        return AppendIfResponse.newBuilder().setIsAppended(true).setEnd(end).build();
    }

    private static AppendIfResponse rejected(OffsetRange there) {
        return AppendIfResponse.newBuilder().setFirst(there.first()).setEnd(there.next()).build();
    }

    @Override
    public void deletePosition(
            DeletePositionRequest request, StreamObserver<DeletePositionResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    positions.delete(request.getName());
                    return DeletePositionResponse.getDefaultInstance();
                });
    }

    @Override
    public void trimLog(TrimLogRequest request, StreamObserver<GetOffsetsResponse> responses) {
        Calls.respond(
                responses,
                () -> {
                    OffsetRange left =
                            partition.trim(
                                    OptionalLong.of(request.getOffset()),
                                    LogService.deadline().atMost(CatalogueEditor.PATIENCE));
                    return GetOffsetsResponse.newBuilder()
                            .setFirst(left.first())
                            .setNext(left.next())
                            .build();
                });
    }
}
