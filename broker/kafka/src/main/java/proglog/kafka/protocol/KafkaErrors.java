package proglog.kafka.protocol;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OutcomeUnknownException;
import proglog.grpc.RejectedException;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.partition.Partition;
import proglog.topics.v1.PartitionEntry;

/// Turns the failures of partitions into Kafka's errors. Many responses have no field for a
/// message, and many clients drop it, so a rejection also goes to the server log.
public final class KafkaErrors {

    private static final Logger logger = LoggerFactory.getLogger(KafkaErrors.class);

    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final ScopedValue<Consumer<ApiError>> REPORTS = ScopedValue.newInstance();

    // Steps of the protocol, which clients handle, and denials, which the audit log has.
    private static final Set<Errors> UNREPORTED =
            EnumSet.of(
                    Errors.NONE,
                    Errors.REBALANCE_IN_PROGRESS,
                    Errors.UNKNOWN_MEMBER_ID,
                    Errors.ILLEGAL_GENERATION,
                    Errors.FENCED_MEMBER_EPOCH,
                    Errors.STALE_MEMBER_EPOCH,
                    Errors.OFFSET_OUT_OF_RANGE,
                    Errors.TOPIC_ALREADY_EXISTS,
                    Errors.GROUP_ID_NOT_FOUND,
                    Errors.SECURITY_DISABLED,
                    Errors.TOPIC_AUTHORIZATION_FAILED,
                    Errors.GROUP_AUTHORIZATION_FAILED,
                    Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    Errors.TRANSACTIONAL_ID_NOT_FOUND,
                    Errors.CLUSTER_AUTHORIZATION_FAILED);

    private KafkaErrors() {}

    /// Runs `work`, whose rejections go to `log`.
    public static void reportTo(Consumer<ApiError> log, Runnable work) {
        ScopedValue.where(REPORTS, log).run(work);
    }

    /// Logs a rejection of the current thread's client. Of the errors that clients retry, it logs
    /// only those that a change of leader does not explain.
    public static void report(ApiError rejection) {
        Errors error = rejection.error();
        boolean isRoutine =
                UNREPORTED.contains(error)
                        || (error.exception() instanceof RetriableException
                                && error != Errors.NOT_ENOUGH_REPLICAS
                                && error != Errors.CORRUPT_MESSAGE);
        if (!isRoutine && REPORTS.isBound()) {
            REPORTS.get().accept(rejection);
        }
    }

    /// Why `failure` ends a connection. The port's own exceptions say it in their message.
    public static String reason(Throwable failure) {
        boolean isOwn =
                failure instanceof CommitLogException
                        || failure.getClass() == IllegalArgumentException.class
                        || failure.getClass() == IllegalStateException.class;
        return isOwn && failure.getMessage() != null ? failure.getMessage() : failure.toString();
    }

    /// Kafka's error for the [proglog.topics.catalogue.RejectionReason] of `rejection`, if it has
    /// one.
    public static Optional<Errors> ofRejection(IllegalArgumentException rejection) {
        return RejectedException.reasonOf(rejection)
                .flatMap(name ->
                        Stream.of(Errors.values())
                                .filter(one -> one.name().equals(name))
                                .findAny());
    }

    /// Runs `work` on a partition, and returns its error.
    public static ApiError ofPartition(Runnable work) {
        return of(work, Errors.NOT_LEADER_OR_FOLLOWER, Errors.REQUEST_TIMED_OUT);
    }

    /// The same for work on a consumer group.
    public static ApiError ofGroup(Runnable work) {
        return of(work, Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE);
    }

    /// The same for a change of topics.
    public static ApiError ofTopic(Runnable work) {
        return of(work, Errors.NOT_CONTROLLER, Errors.REQUEST_TIMED_OUT);
    }

    private static ApiError of(Runnable work, Errors unavailable, Errors unknown) {
        ApiError error = attempt(work, unavailable, unknown);
        report(error);
        return error;
    }

    private static ApiError attempt(Runnable work, Errors unavailable, Errors unknown) {
        try {
            work.run();
            return ApiError.NONE;
        } catch (ApiException rejection) {
            return new ApiError(Errors.forException(rejection), rejection.getMessage());
        } catch (OffsetOutOfRangeException outside) {
            return new ApiError(Errors.OFFSET_OUT_OF_RANGE, outside.getMessage());
        } catch (OutcomeUnknownException doubt) {
            return new ApiError(unknown, doubt.getMessage());
        } catch (CorruptLogException damage) {
            logger.error("a Kafka request failed on corrupt data: {}", damage.getMessage());
            return new ApiError(
                    Errors.KAFKA_STORAGE_ERROR,
                    "the partition is corrupt; see the server log for details");
        } catch (CommitLogException failure) {
            return new ApiError(unavailable, failure.getMessage());
        } catch (StatusRuntimeException rejection) {
            return new ApiError(of(rejection.getStatus()), rejection.getStatus().getDescription());
        }
    }

    private static Errors of(Status status) {
        return switch (status.getCode()) {
            case ALREADY_EXISTS -> Errors.TOPIC_ALREADY_EXISTS;
            case NOT_FOUND -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            default -> Errors.POLICY_VIOLATION;
        };
    }

    /// The partitions of `topic`, of which there is one at least.
    public static List<PartitionEntry> partitions(MetadataCache metadata, String topic) {
        List<PartitionEntry> found = metadata.partitions(topic);
        if (found.isEmpty()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        return found;
    }

    /// The partition, which this node leads.
    public static Partition led(
            MetadataCache metadata, LocalReplicas replicas, String topic, int partition) {
        return led(
                replicas,
                metadata.partition(topic, partition).orElseThrow(() -> unknown(metadata)));
    }

    public static Partition led(LocalReplicas replicas, PartitionEntry partition) {
        return replicas.awaitLed(partition).orElseThrow(Errors.NOT_LEADER_OR_FOLLOWER::exception);
    }

    /// The failure for a partition that this node does not know, which may be the node's fault.
    public static RuntimeException unknown(MetadataCache metadata) {
        return unknown(metadata, Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /// The same with another `error`.
    public static RuntimeException unknown(MetadataCache metadata, Errors error) {
        return metadata.seemsCurrent() ? error.exception() : stale();
    }

    /// Fails unless the node may respond from its catalogue, which needs no majority of the nodes.
    public static void requireCurrent(MetadataCache metadata) {
        if (!ofTopic(() -> metadata.refresh(Deadline.after(REFRESH))).isSuccess()
                && !metadata.seemsCurrent()) {
            throw stale();
        }
    }

    private static RuntimeException stale() {
        return new LogUnavailableException("this node's metadata may be stale: try another broker");
    }
}
