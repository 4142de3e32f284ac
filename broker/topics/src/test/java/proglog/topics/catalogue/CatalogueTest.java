package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.consensus.StateMachine;
import proglog.topics.v1.Change;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Reseed;

final class CatalogueTest {

    private static final PartitionEntry ORDERS =
            PartitionEntry.newBuilder().setName("orders").setId(7L << 32 | 1).build();
    private static final PartitionEntry PAYMENTS =
            PartitionEntry.newBuilder().setName("payments").setId(7L << 32 | 2).build();

    private final Catalogue catalogue = new Catalogue(() -> {});
    private final DefaultLog log = new DefaultLog();
    private final StateMachine<OffsetRange> machine =
            new DefaultLogState(catalogue, new DiskAdmission(), Instant::now).beside(log);

    private static final class DefaultLog implements StateMachine<OffsetRange> {

        private byte[] state = {1, 2};

        @Override
        public OffsetRange apply(long index, Bytes command) {
            return new OffsetRange(0, 1);
        }

        @Override
        public void snapshot(OutputStream target) throws IOException {
            target.write(state);
        }

        @Override
        public void restore(InputStream source) throws IOException {
            state = source.readAllBytes();
        }
    }

    private void apply(long index, Change.Builder change) {
        machine.apply(index, Catalogue.command(change.build()));
    }

    private byte[] snapshot() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        machine.snapshot(bytes);
        return bytes.toByteArray();
    }

    @Test
    void addsNothingToTheSnapshotOfAClusterWithoutPartitions() throws IOException {
        assertThat(snapshot()).containsExactly(1, 2);
    }

    @Test
    void showsALaterCatalogueOfAnotherNodeButReplicatesOnlyItsOwn() throws IOException {
        Change.Builder create = Change.newBuilder().addPut(ORDERS).addPut(PAYMENTS).setPlacement(0);
        Change.Builder delete =
                Change.newBuilder().addDelete(ORDERS.toBuilder().setRevision(5)).setPlacement(5);
        var created = Catalogue.after(catalogue.state(), create.build(), 5);
        var deleted = Catalogue.after(created, delete.build(), 9);

        catalogue.learn(deleted);
        catalogue.learn(created);
        apply(5, create);
        assertThat(catalogue.state()).isEqualTo(deleted);
        assertThat(catalogue.snapshot().get(CommandKind.CATALOGUE))
                .isEqualTo(created.toByteArray());

        apply(9, delete);
        apply(12, Change.newBuilder().addPut(ORDERS).setPlacement(9));
        assertThat(catalogue.state().getPartitionsMap()).containsOnlyKeys("orders", "payments");
    }

    @Test
    void keepsTheFormatOfItsSnapshot() throws IOException {
        apply(5, Change.newBuilder().addPut(ORDERS).setPlacement(0));
        byte[] stored =
                HexFormat.of()
                        .parseHex(
                                "0300000026"
                                        + "0d0700000010051a1d0a066f7264657273"
                                        + "12130a066f72646572731101000000070000002005"
                                        + "0102");
        assertThat(snapshot()).isEqualTo(stored);

        Catalogue restored = new Catalogue(() -> {});
        log.state = new byte[0];
        new DefaultLogState(restored, new DiskAdmission(), Instant::now)
                .beside(log)
                .restore(new ByteArrayInputStream(stored));

        assertThat(restored.state()).isEqualTo(catalogue.state());
        assertThat(log.state).containsExactly(1, 2);
    }

    @Test
    void ignoresAChangeOfAPartitionThatHasChangedMeanwhile() {
        apply(5, Change.newBuilder().addPut(ORDERS).setPlacement(0));
        PartitionEntry seen = catalogue.find("orders").orElseThrow();
        apply(6, Change.newBuilder().addPut(seen.toBuilder().setRetainBytes(1)));

        apply(7, Change.newBuilder().addDelete(seen));

        assertThat(catalogue.find("orders").map(PartitionEntry::getRetainBytes)).contains(1L);
    }

    // Both were placed by the same count of replicas, and might exceed a node's limit together.
    @Test
    void takesOneOfTwoCreationsThatHaveNotSeenEachOther() {
        apply(5, Change.newBuilder().addPut(ORDERS).setPlacement(0));
        apply(6, Change.newBuilder().addPut(PAYMENTS).setPlacement(0));

        assertThat(catalogue.state().getPartitionsMap()).containsOnlyKeys("orders");
    }

    @Test
    void forgetsThePartitionsThatABackupLacks() {
        apply(5, Change.newBuilder().addPut(ORDERS).setPlacement(0));
        apply(6, Change.newBuilder().addPut(PAYMENTS).setPlacement(5));

        apply(
                7,
                Change.newBuilder()
                        .setReseed(
                                Reseed.newBuilder()
                                        .setNode("a")
                                        .setKeepsOnly(true)
                                        .addIds(ORDERS.getId())));

        assertThat(catalogue.state().getPartitionsMap()).containsOnlyKeys("orders");
        assertThat(catalogue.find("orders").map(Assignments::group)).contains("log-700000001-1");
    }

    @Test
    void aRecoveredPartitionHasNoFirstLeader() {
        PartitionEntry born = ORDERS.toBuilder().setFirstLeader("b").build();

        assertThat(Assignments.isBorn(Catalogue.seeded(born, "a"))).isFalse();
    }

    @Test
    void stopsAtAChangeOfALaterVersion() {
        assertThatThrownBy(() -> apply(5, Change.newBuilder()))
                .isInstanceOf(CorruptLogException.class);
    }

    @Test
    void tellsAPartitionFromAnotherOneOfItsName() {
        assertThat(catalogue.isInUse()).isFalse();
        apply(5, Change.newBuilder().addPut(ORDERS).setPlacement(0));

        assertThat(catalogue.isInUse()).isTrue();
        assertThat(catalogue.current(ORDERS).map(PartitionEntry::getRevision)).contains(5L);
        assertThat(catalogue.current(ORDERS.toBuilder().setId(3).build())).isEmpty();
    }
}
