package proglog.topics.replicas;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.grpc.CallThread;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.replicas.Replica.Values;
import proglog.topics.v1.PartitionEntry;

/// What the metadata of a call to `logs.v1.Logs` says. Immutable.
///
/// @param name of the partition; empty if the call names none
/// @param id of the partition, in hexadecimal; empty if any partition of that name will do
public record Calls(String name, Optional<String> id, Values values, Isolation isolation) {

    /// Which records a read may return.
    public enum Isolation {
        READ_UNCOMMITTED,
        READ_COMMITTED,
        /// The call has both headers, so a node of an earlier version would read uncommitted.
        AMBIGUOUS
    }

    private static final Metadata.Key<String> NAME = key("proglog-log");
    private static final Metadata.Key<String> COMMITTED = key("proglog-read-committed");
    private static final Metadata.Key<String> ID = key("proglog-log-of-id");
    private static final Metadata.Key<String> ENVELOPES = key("proglog-envelopes");

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    public static Calls of(Metadata headers) {
        Optional<String> name = Optional.ofNullable(headers.get(NAME));
        Optional<String> committed = Optional.ofNullable(headers.get(COMMITTED));
        return new Calls(
                name.or(() -> committed).orElse(""),
                Optional.ofNullable(headers.get(ID)),
                "true".equals(headers.get(ENVELOPES)) ? Values.ENVELOPES : Values.PLAIN,
                committed
                        .map(_ -> name.isEmpty() ? Isolation.READ_COMMITTED : Isolation.AMBIGUOUS)
                        .orElse(Isolation.READ_UNCOMMITTED));
    }

    public void requireName() {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the call names no log in its metadata proglog-log");
        }
        if (isolation == Isolation.AMBIGUOUS) {
            throw new IllegalArgumentException(
                    "name the log in proglog-read-committed, and leave proglog-log out");
        }
        PartitionNames.require(name);
    }

    /// The partition among `partitions`, by name, that the call is for.
    public Optional<PartitionEntry> find(Map<String, PartitionEntry> partitions) {
        return Optional.ofNullable(partitions.get(name))
                .filter(partition ->
                        id.isEmpty() || id.get().equals(Long.toHexString(partition.getId())));
    }

    /// Like [#find], but fails if there is no such partition.
    public PartitionEntry require(Map<String, PartitionEntry> partitions) {
        requireName();
        return find(partitions).orElseThrow(this::missing);
    }

    // The client of a partition that is deleted must not retry its call, as after a restore.
    private RuntimeException missing() {
        if (id.isEmpty()) {
            return unknown(name);
        }
        return failure(
                Status.Code.NOT_FOUND,
                "the log '%s' was deleted".formatted(name),
                ErrorInfo.newBuilder().setReason("LOG_REPLACED").putMetadata("deleted", name));
    }

    /// A failure whose `reason` our clients recognise.
    public static StatusRuntimeException failure(
            Status.Code code, String text, ErrorInfo.Builder reason) {
        return StatusProto.toStatusRuntimeException(
                com.google.rpc.Status.newBuilder()
                        .setCode(code.value())
                        .setMessage(text)
                        .addDetails(Any.pack(reason.setDomain("proglog.dev").build()))
                        .build());
    }

    /// The failure of a call for the partition `name`, which does not exist.
    public static RuntimeException unknown(String name) {
        String topic = PartitionNames.topic(name);
        String problem =
                topic.equals(name)
                        ? "there is no topic '%s'".formatted(name)
                                + ShellCommand.of("proglog topic create")
                                        .argument(name)
                                        .hint("; to create it: ")
                        : "there is no partition '%s'".formatted(name)
                                + ShellCommand.of("proglog topic describe")
                                        .argument(topic)
                                        .hint("; see ");
        return Status.NOT_FOUND.withDescription(problem).asRuntimeException();
    }

    /// Ends a unary call with the result of `work`.
    public static <A> void respond(StreamObserver<A> responses, Supplier<A> work) {
        responses.onNext(CallThread.run(work));
        responses.onCompleted();
    }
}
