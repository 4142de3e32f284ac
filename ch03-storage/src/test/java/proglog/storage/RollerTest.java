package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// [Roller#roll], step by step.
final class RollerTest {

    private static final SegmentedLogConfig ONE_RECORD =
            SegmentedLogConfig.defaults().withSegments(1, 120);

    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final Path directory;

    RollerTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void createsTheNextSegmentBeforeItSealsTheOldOne() throws IOException {
        List<Boolean> isNextThere = new ArrayList<>();
        Path old = LogFixture.index(directory, 0);
        Path next = LogFixture.store(directory, 1);
        try (SegmentedLog log = open()) {
            LogFixture.append(log, "a");
            disk.breakWith((operation, path, _) -> {
                if (operation == FaultyDisk.Operation.WRITE && path.equals(old)) {
                    isNextThere.add(Files.exists(next));
                }
            });

            LogFixture.append(log, "b");
            disk.heal();
        }

        assertThat(isNextThere).isNotEmpty().containsOnly(true);
    }

    @Test
    void continuesWhenTheOldSegmentCannotBeSealed() throws IOException {
        Path old = LogFixture.index(directory, 0);
        try (SegmentedLog log = open()) {
            LogFixture.append(log, "a");
            disk.breakWith((operation, path, _) -> {
                if (operation == FaultyDisk.Operation.WRITE && path.equals(old)) {
                    throw new IOException("no space left");
                }
            });

            LogFixture.append(log, "b", "c");
            disk.heal();

            assertThat(LogFixture.contents(log)).containsExactly("a", "b", "c");
        }
        try (SegmentedLog log = open()) {
            assertThat(LogFixture.contents(log)).containsExactly("a", "b", "c");
        }
    }

    private SegmentedLog open() {
        return SegmentedLog.open(
                disk, directory, ONE_RECORD, InstantSource.system(), StorageListener.NONE);
    }
}
