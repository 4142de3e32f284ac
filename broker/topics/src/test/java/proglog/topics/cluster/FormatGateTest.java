package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.Deadline;
import proglog.topics.InstantRaft;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.v1.Change;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RegistryChange;
import proglog.topics.v1.UserEntry;

/// The node `a` is the only voter, and the node `old` is down.
final class FormatGateTest {

    private static final int NEW = ClusterFormat.OWN + 1;
    private static final int OLDEST = ClusterFormat.OLDEST;

    private final Catalogue catalogue = new Catalogue(() -> {});
    private final InstantRaft raft = new InstantRaft(this::apply);
    private final NodeReport.Builder report = NodeReport.newBuilder().setFormat(NEW);
    private long index;

    @SuppressWarnings("NullAway") // a single node needs no network
    private final NodeStatuses reports =
            new NodeStatuses(
                    "a", raft.consensus(), null, Duration.ofMinutes(1), _ -> report.build());

    @SuppressWarnings("NullAway") // as above
    private final CatalogueEditor editor =
            new CatalogueEditor(catalogue, raft.consensus(), null, reports);

    // For this gate, each node has been silent for longer than a restart.
    private final FormatGate later = new FormatGate(catalogue, reports, Duration.ofNanos(-1));

    FormatGateTest() {
        reports.poll();
    }

    private void apply(Bytes command) {
        TestCatalogue.apply(catalogue, ++index, command);
    }

    private void commit(Change.Builder change) {
        apply(Catalogue.command(change.build()));
    }

    private void hasReported(int format) {
        report.putKnownFormats("old", format);
        reports.poll();
    }

    private void register(NodeEntry.Builder entry) {
        Change.Builder change = put(Registry.newBuilder().putNodes("old", entry.build()));
        change.getRegistryBuilder().setRevision(catalogue.state().getRegistry().getRevision());
        commit(change);
    }

    private static Change.Builder put(Registry.Builder entries) {
        return Change.newBuilder().setRegistry(RegistryChange.newBuilder().setPut(entries));
    }

    private static PartitionEntry.Builder partition(String node) {
        PartitionEntry.Builder partition = PartitionEntry.newBuilder().setName("t").setId(1);
        partition.addReplicasBuilder().setNode(node);
        return partition;
    }

    @Test
    void aNodeThatHasOnlyReportedCountsWhileItMayBeRestarting() {
        hasReported(NEW - 1);

        assertThat(editor.gate().mayUse(NEW - 1)).isTrue();
        assertThat(editor.gate().mayUse(NEW)).isFalse();
        assertThat(editor.gate().knownFormats()).containsEntry("old", NEW - 1);
        assertThat(later.mayUse(NEW)).isTrue();
    }

    @Test
    void aRegisteredNodeCountsUntilItIsDraining() {
        register(NodeEntry.newBuilder().setBrokerId(3));
        assertThatThrownBy(() -> later.admit(raise(NEW)))
                .hasMessageContaining("old does not say whether it is upgraded")
                .hasMessageEndingWith("run proglog rebalance --without old --yes");

        hasReported(NEW - 1);
        assertThatThrownBy(() -> later.admit(raise(NEW)))
                .hasMessageContaining("old is of an earlier version");

        register(NodeEntry.newBuilder().setBrokerId(3).setIsDraining(true));
        assertThat(editor.gate().mayUse(NEW)).isTrue();
    }

    @Test
    void aDrainingNodeCountsUntilItsReplicasHaveMoved() {
        commit(Change.newBuilder().addPut(partition("old")));
        register(NodeEntry.newBuilder().setIsDraining(true));
        assertThat(later.mayUse(NEW)).isFalse();

        commit(Change.newBuilder().addPut(partition("a").setRevision(1)));

        assertThat(later.mayUse(NEW)).isTrue();
    }

    @Test
    void anUpgradedNodeHoldsNothingBackWhileItIsDown() {
        commit(Change.newBuilder().addPut(partition("old")));
        hasReported(NEW);

        assertThat(later.mayUse(NEW)).isTrue();
    }

    @Test
    void noNodeHoldsBackAFormatThatIsInUse() {
        commit(
                Change.newBuilder()
                        .addPut(partition("old").putSettings("cleanup.policy", "compact")));

        assertThat(later.mayUse(TestCatalogue.FORMAT_OF_SETTINGS)).isTrue();
        assertThat(later.mayUse(TestCatalogue.FORMAT_OF_SETTINGS + 1)).isFalse();
    }

    private static Change raise(int format) {
        return put(Registry.newBuilder()).setFormat(format).build();
    }

    private void addUser() {
        var _ =
                new RegistryEditor(editor, reports)
                        .edit(
                                all ->
                                        all.toBuilder()
                                                .putUsers("u", UserEntry.getDefaultInstance())
                                                .build(),
                                Deadline.never());
    }

    @ParameterizedTest
    @CsvSource({"9, old is of an earlier version", "8, old has format 7"})
    void noCallerGetsAChangePastANodeThatCannotReadIt(int format, String reason) {
        hasReported(format - 1);
        Change change = raise(format);

        for (Runnable caller :
                List.<Runnable>of(
                        () -> editor.propose(change, Deadline.never()),
                        () -> editor.converge("it", _ -> Optional.of(change), Deadline.never()))) {
            assertThatThrownBy(caller::run)
                    .hasMessageContaining(reason)
                    .extracting(failure -> Status.fromThrowable(failure).getCode())
                    .isEqualTo(Status.Code.FAILED_PRECONDITION);
        }
        assertThat(raft.proposals).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {OLDEST, NEW})
    void aChangeNeedsNoMoreThanItsFormat(int format) {
        hasReported(format);

        editor.propose(raise(format), Deadline.never());

        assertThat(raft.proposals).hasValue(1);
    }

    @Test
    void theFirstChangeOfANewClusterBringsTheOldestFormat() {
        addUser();

        assertThat(catalogue.state().getFormat()).isEqualTo(OLDEST);
        assertThat(raft.proposals).hasValue(1);
    }

    @Test
    void noChangeIsMadeInAnEarlierFormatBesideAnOlderNode() {
        hasReported(OLDEST - 1);

        assertThatThrownBy(this::addUser)
                .hasMessageEndingWith("stop all nodes, and start the new version on all");
        assertThat(raft.proposals).hasValue(0);
    }

    @Test
    void aNodeThatIsDownAndHasNotReportedDoesNotHoldBackTheOldestFormat() {
        commit(Change.newBuilder().addPut(partition("old")));

        addUser();

        assertThat(catalogue.state().getFormat()).isEqualTo(OLDEST);
    }
}
