package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void keepsItsTicketAndIgnoresACorruptOne() throws IOException {
        long ticket = files.newTicket();
        assertThat(files.isUnopened()).isTrue();
        files.markOpened();
        assertThat(files.isUnopened()).isFalse();
        assertThat(files.ticket()).contains(ticket);

        create("ticket");
        assertThat(files.ticket()).isEmpty();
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
