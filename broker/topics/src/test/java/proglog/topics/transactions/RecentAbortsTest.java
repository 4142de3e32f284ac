package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

final class RecentAbortsTest {

    private final RecentAborts aborts = new RecentAborts();

    private static ProducerEpoch producer(long id) {
        return ProducerEpoch.newBuilder().setId(id).build();
    }

    private void apply(Marker.Kind kind, long producer) {
        aborts.applied(Marker.newBuilder().setKind(kind).setProducer(producer(producer)).build());
    }

    @Test
    void anAbortCountsForItsProducerOnlyAndOutlastsLaterCommits() {
        apply(Marker.Kind.KIND_ABORT, 1);
        apply(Marker.Kind.KIND_COMMIT, 1);
        apply(Marker.Kind.KIND_COMMIT, 2);

        assertThat(aborts.last(producer(1))).isPresent();
        assertThat(aborts.last(producer(1).toBuilder().setEpoch(1).build())).isEmpty();
        assertThat(aborts.last(producer(2))).isEmpty();
    }

    @Test
    void neitherAnEvictionNorASnapshotHidesAnAbort() {
        apply(Marker.Kind.KIND_ABORT, 0);
        long first = aborts.last(producer(0)).orElseThrow();
        for (int id = 1; id <= RecentAborts.MAX_PRODUCERS; id++) {
            apply(Marker.Kind.KIND_ABORT, id);
        }
        assertThat(aborts.last(producer(0))).hasValue(first);

        long before = System.nanoTime();
        aborts.restored();
        assertThat(aborts.last(producer(1)).orElseThrow() - before).isNotNegative();
    }
}
