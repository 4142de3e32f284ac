package proglog.course.disk;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.course.Warning;
import proglog.course.Warnings;

/// Which calls the simulated disk warns of. It carries all of them out.
final class WindowsRulesTest {

    private final Warnings warnings = new Warnings();
    private final SimulatedDisk disk = new SimulatedDisk(warnings);
    private final Path old = disk.path("/data/1/old");
    private final Path draft = disk.path("/data/1/draft");

    @BeforeEach
    void createFiles() throws IOException {
        Files.createDirectories(old.getParent());
        Files.writeString(old, "old");
        Files.writeString(draft, "new");
    }

    @Test
    void warnsOfARenameOntoAnOpenFile() throws IOException {
        try (var _ = Files.newInputStream(old)) {
            Files.move(draft, old, ATOMIC_MOVE);
        }

        assertThat(Files.readString(old)).isEqualTo("new");
        assertThat(warnings.all())
                .singleElement()
                .hasToString(
                        """
                        Files.move renames draft onto old, which is open.
                        Windows can reject that. Close the old file first, or give the new file \
                        a new name.\
                        """);
    }

    @Test
    void followsAnOpenFileThroughARename() throws IOException {
        try (var _ = FileChannel.open(draft)) {
            Files.move(draft, old, ATOMIC_MOVE);
            Files.move(disk.path("/data"), disk.path("/other"));
        }

        assertThat(deeds()).containsExactly("renames the directory data while data/1/old is open");
    }

    @Test
    void countsAListingAsOpen() throws IOException {
        try (var _ = Files.list(disk.path("/data/1"))) {
            Files.move(disk.path("/data"), disk.path("/other"));
        }

        assertThat(deeds()).containsExactly("renames the directory data while data/1 is open");
    }

    @Test
    void warnsOnceOfSyncsWithoutWriteAccessAlsoAfterACrash() throws IOException {
        SimulatedDisk later = disk.copy().after(PowerCut.losingBytes(PowerCut.Names.ALL));
        for (String path : List.of("/data/1/old", "/data/1/draft")) {
            try (FileChannel reading = FileChannel.open(later.path(path))) {
                reading.force(false);
            }
        }

        assertThat(deeds()).containsExactly("syncs old through a channel that only reads");
    }

    @Test
    void allowsWhatWindowsAllows() throws IOException {
        try (FileChannel open = FileChannel.open(draft, WRITE);
                FileChannel directory = FileChannel.open(disk.path("/data/1"))) {
            open.force(true);
            Files.move(draft, old, ATOMIC_MOVE);
            directory.force(true);
            Files.delete(old);
        }
        Files.move(disk.path("/data"), disk.path("/other"));

        assertThat(deeds()).isEmpty();
    }

    private List<String> deeds() {
        return warnings.all().stream().map(Warning::deed).toList();
    }
}
