package proglog.consensus.rejoin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterIdentity;
import proglog.consensus.PeerNetwork;
import proglog.consensus.TestCertificates;

final class NodeIdentityTest {

    private static final String MONDAY = "ours/restored-20270104T100000Z-ffffffffffffffff";
    private static final String TUESDAY = "ours/recovered-20270105T100000Z-0000000000000000";

    @AutoClose private static PeerNetwork network;

    @TempDir private Path directory;

    @BeforeAll
    static void open(@TempDir Path certificates) throws IOException {
        network = TestCertificates.make(certificates).network("ours");
    }

    private NodeIdentity load(boolean isNew) throws IOException {
        NodeIdentity identity = new NodeIdentity(directory, network);
        identity.load("ours", isNew);
        return identity;
    }

    @Test
    void aNodeWithDataAdoptsNone() throws IOException {
        NodeIdentity identity = load(false);

        assertThat(identity.meet(MONDAY)).isTrue();
        assertThat(identity.clusterId()).isEqualTo("ours");
    }

    @Test
    void aNewNodeAdoptsTheLatestOfItsClusterId() throws IOException {
        NodeIdentity identity = load(true);

        assertThat(identity.meet(TUESDAY.replace("ours", "theirs"))).isFalse();
        assertThat(identity.meet("ours/malformed")).isFalse();
        assertThat(identity.clusterId()).isEqualTo("ours");
        for (String other : new String[] {MONDAY, TUESDAY, MONDAY, "ours"}) {
            assertThat(identity.meet(other)).isTrue();
        }
        assertThat(identity.clusterId()).isEqualTo(TUESDAY);
        assertThat(directory).as("until it is admitted").isEmptyDirectory();
    }

    @Test
    void onlyTheAdmissionOfItsPresentClusterMakesItFinal() throws IOException {
        NodeIdentity identity = load(true);
        var _ = identity.meet(MONDAY);

        assertThat(identity.settle(ClusterIdentity.NONE)).isFalse();
        assertThat(identity.settle(identity.current())).isTrue();
        identity.store();
        NodeIdentity restarted = load(true);
        var _ = identity.meet(TUESDAY);
        var _ = restarted.meet(TUESDAY);

        assertThat(identity.clusterId()).isEqualTo(MONDAY);
        assertThat(restarted.clusterId()).isEqualTo(MONDAY);
    }

    @Test
    void aCorruptFileStopsTheStart() throws IOException {
        Files.writeString(directory.resolve("identity"), "");

        assertThatThrownBy(() -> load(false))
                .hasMessageEndingWith(
                        "is corrupt: copy that file from another node of the cluster");
    }
}
