package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.rejoin.Rejoin;

final class DamagedFilesTest {

    @TempDir private Path directory;

    private void create(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.writeString(directory.resolve(name), name);
        }
    }

    @Test
    void finishesAMoveThatACrashHasInterrupted(@TempDir Path certificates) throws IOException {
        create("damaged.new/vote", "log/1.store", "node");

        new DamagedFiles(directory).finish();

        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("damaged", "new", "node");
        assertThat(directory.resolve("damaged").toFile().list())
                .containsExactlyInAnyOrder("vote", "log");
        try (PeerNetwork network = TestCertificates.make(certificates).network("ours")) {
            ClusterNode self = new ClusterNode("a", "a:1", "a:2");
            assertThat(Rejoin.fence(self, directory, network).isDiskEmpty()).isTrue();
        }
    }

    @Test
    void neverDeletesFilesThatHadAConflict() throws IOException {
        DamagedFiles files = new DamagedFiles(directory);
        for (String note : new String[] {"damage", "conflict", "conflict", "damage"}) {
            create("log/1.store", "commit", note);
            assertThat(files.noted()).contains(note);
            files.setAside();
        }

        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder("conflict-1", "conflict-2", "damaged", "new");
        assertThat(directory.resolve("conflict-1").toFile().list())
                .containsExactlyInAnyOrder("log", "commit", "conflict");
    }

    @Test
    void keepsOnlyTheFilesThatWereSetAsideLast() throws IOException {
        create("damaged/snapshots/snapshot_7/state", "vote", "damage");
        DamagedFiles files = new DamagedFiles(directory);
        assertThat(files.noted()).contains("damage");

        files.setAside();

        assertThat(files.aside().toFile().list()).containsExactlyInAnyOrder("vote", "damage");
        assertThat(files.noted()).isEmpty();
    }

    @Test
    void knowsWhetherFilesWereSetAsideAndWhere() throws IOException {
        assertThat(new DamagedFiles(directory.resolve("missing")).hasAny()).isFalse();
        DamagedFiles files = new DamagedFiles(directory);
        create("vote", "conflict");
        assertThat(files.hasAny()).isFalse();

        files.forgetConflict();

        assertThat(files.setAside()).isEqualTo(directory.resolve("damaged"));
        assertThat(files.hasAny()).isTrue();
    }
}
