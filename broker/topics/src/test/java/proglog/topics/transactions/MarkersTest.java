package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.partition.LoneReplica.deadline;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;
import proglog.topics.InstantRaft;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

final class MarkersTest {

    private static final ProducerEpoch PRODUCER = ProducerEpoch.newBuilder().setId(5).build();
    private static final Marker BEGIN =
            Marker.newBuilder()
                    .setKind(Marker.Kind.KIND_BEGIN)
                    .setProducer(PRODUCER)
                    .setNumber(1)
                    .build();
    private static final Marker ABORT = BEGIN.toBuilder().setKind(Marker.Kind.KIND_ABORT).build();

    private final PartitionTransactions applied = new PartitionTransactions(() -> 0);
    private final InstantRaft raft =
            new InstantRaft(command -> applied.apply(CommandKind.content(command)));
    private final Markers markers = new Markers(raft::consensus, applied);

    @Test
    void admitsBatchesOnlyBetweenTheMarkers() {
        assertThat(markers.admit(PRODUCER)).isFalse();
        markers.begin(BEGIN);
        assertThat(markers.admit(PRODUCER)).isTrue();
        markers.endWithoutOffset(ABORT, deadline());
        assertThat(markers.admit(PRODUCER)).isFalse();
    }

    @Test
    void proposesNothingForATransactionThatHasEnded() {
        assertThat(applied.hasEndedAny(5)).isFalse();
        markers.endWithoutOffset(ABORT, deadline());
        markers.endWithoutOffset(ABORT, deadline());

        assertThatThrownBy(() -> markers.begin(BEGIN)).hasMessageContaining("has ended");
        assertThat(raft.proposals).hasValue(1);
        assertThat(applied.hasEndedAny(5)).isTrue();
    }

    @Test
    void aMarkerThatComesAgainWhileItIsInFlightIsProposedOnce() {
        var inFlight = new CompletableFuture<OffsetRange>();
        var first = markers.admitEnd(ABORT, () -> inFlight);

        var second =
                markers.admitEnd(
                        ABORT.toBuilder().setMillis(7).build(),
                        () -> CompletableFuture.failedFuture(new AssertionError("a second one")));
        inFlight.complete(new OffsetRange(3, 4));

        assertThat(List.of(first.join(), second.join())).containsOnly(new OffsetRange(3, 4));
    }

    @Test
    void anAbortDecidesTheRecordsOfItsTransaction() {
        applied.applied(new OffsetRange(0, 2), Optional.empty());
        markers.begin(BEGIN);
        applied.applied(new OffsetRange(2, 5), Optional.of(PRODUCER));
        assertThat(applied.unstable()).isEqualTo(3);

        markers.endWithoutOffset(ABORT, deadline());

        assertThat(applied.unstable()).isZero();
        assertThat(applied.committedEnd()).hasValue(2);
        assertThat(applied.isAborted(1)).isFalse();
        assertThat(applied.isAborted(4)).isTrue();
        assertThatThrownBy(() -> applied.isAborted(5)).hasMessageContaining("has not applied");
        assertThat(applied.abortedIn(new OffsetRange(0, 5)).bounds()).containsExactly(2L, 5L);
    }
}
