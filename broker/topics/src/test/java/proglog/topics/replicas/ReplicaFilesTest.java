package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.topics.v1.PartitionEntry;

final class ReplicaFilesTest {

    private final Path data;
    private final ReplicaFiles files;

    ReplicaFilesTest(@TempDir Path data) {
        this.data = data;
        this.files = ReplicaFiles.of(data, 7);
    }

    private void create(String name) throws IOException {
        Path file = files.directory().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "x");
    }

    private static PartitionEntry partition(String firstLeader) {
        return PartitionEntry.newBuilder().setId(7).setFirstLeader(firstLeader).build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a"})
    void keepsItsTicketAndIgnoresACorruptOne(String firstLeader) throws IOException {
        long ticket = files.newTicket(partition(firstLeader));

        assertThat(files.ticket()).contains(ticket);
        create("ticket");
        assertThat(files.ticket()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vote", "node", "log/00000000000000000002.store"})
    void hasNoLogWhileItsFilesAreBlank(String name) throws IOException {
        var _ = files.newTicket(partition("a"));
        assertThat(files.hasLog()).isFalse();
        assertThat(files.isUnopened()).isTrue();

        create(name);

        assertThat(files.hasLog()).isTrue();
        assertThat(files.isUnopened()).isFalse();
    }

    @Test
    void hasALogBetweenTheTwoRenamesThatInstallASnapshot() throws IOException {
        create("log.old/00000000000000000001.store");
        create("log.new/00000000000000000009.store");

        assertThat(files.hasLog()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vote", "log/00000000000000000001.store"})
    void blankFilesOfWhichOneIsLostAreNotOpened(String lost) throws IOException {
        var _ = files.newTicket(partition("a"));

        Files.delete(files.directory().resolve(lost));

        assertThat(files.hasLog()).isFalse();
        assertThat(files.isUnopened()).isFalse();
    }

    @Test
    void aLogWithoutAnOwnerIsOfGenerationZero() throws IOException {
        var _ = files.newTicket(partition("a"));
        create("vote");

        assertThat(files.view(data, false).group()).isEqualTo("log-7-0");
    }

    @Test
    void unreadableFilesThatWereSetAsideStopOnlyASharedId() throws IOException {
        long ticket = files.newTicket(partition("a"));
        Files.createDirectories(files.aside().resolve("ticket"));
        Files.writeString(
                Files.createDirectories(files.aside().resolve("log")).resolve("1.store"),
                "x".repeat(100));
        Files.writeString(files.aside().resolve("vote"), "x");

        assertThat(files.view(data, false).ticket()).isEqualTo(ticket);
        assertThatThrownBy(() -> files.view(data, true)).isInstanceOf(IOException.class);
    }

    @Test
    void keepsTheSnapshotOfABornReplicaWhoseStoreIsLost() throws IOException {
        var _ = files.newTicket(partition("a"));
        create("snapshots/snapshot_9/00000000000000000001.store");
        Files.delete(files.directory().resolve("log/00000000000000000001.store"));

        files.setAside();

        assertThat(files.aside().resolve("snapshots/snapshot_9")).isNotEmptyDirectory();
    }

    @Test
    void hasTheFilesOfFormat7UnlessItsPartitionIsBorn() throws IOException {
        var _ = files.newTicket(partition(""));
        files.complete(partition(""));
        assertThat(files.directory().toFile().list()).containsOnly("ticket", "unopened");
        assertThat(files.isUnopened()).isTrue();

        files.markOpened();

        assertThat(files.isUnopened()).isFalse();
    }

    @Test
    void takesNoUnknownCommandForCorruption() throws IOException {
        create("damage");
        assertThat(files.hasDamageNote()).isTrue();

        Files.writeString(
                files.directory().resolve("damage"),
                "a command of version 5; only version 1 can be read");
        assertThat(files.hasDamageNote()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log/0001.store", "snapshots/snapshot_20"})
    void needsItsFirstEntryOrASnapshot(String name) throws IOException {
        create("log/0021.store");
        create("snapshots/temp");
        assertThat(files.lacksSnapshot()).isTrue();

        create(name);
        assertThat(files.lacksSnapshot()).isFalse();
    }

    @Test
    void keepsTheLastCorruptLogThatWasSetAside() throws IOException {
        for (String name : List.of("log/1.store", "log/2.store", "ticket")) {
            create(name);
            files.setAside();
        }

        assertThat(files.directory()).doesNotExist();
        assertThat(files.aside().resolve("log").toFile().list()).containsExactly("2.store");
        assertThat(ReplicaFiles.ids(data)).containsExactly(7L);
        files.deleteAside();
        assertThat(ReplicaFiles.ids(data)).isEmpty();
    }

    @Test
    void neverDeletesWhatWasSetAsideForAConflict() throws IOException {
        create("log/1.store");
        Path first = files.setAsideForGood();
        create("log/1.store");
        assertThat(files.setAsideForGood().toString()).endsWith(".conflict-2");
        create("ticket");

        files.delete();

        assertThat(first.resolve("log/1.store")).exists();
        assertThat(ReplicaFiles.ids(data)).isEmpty();
    }
}
