package proglog.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/// Which failures of a rename or a deletion are retried, and for how long.
final class HeldFilesTest {

    private final Queue<IOException> failures = new ArrayDeque<>();

    @Test
    void retriesWhileAnotherProgramHoldsTheFile() throws IOException {
        failures.add(new AccessDeniedException("jar"));
        failures.add(new FileSystemException("jar", null, "used by another process"));

        change(Duration.ofMinutes(1));

        assertThat(failures).isEmpty();
    }

    @Test
    void givesUpAndSaysWhatToDo() {
        failures.addAll(
                List.of(new AccessDeniedException("jar"), new AccessDeniedException("jar")));

        assertThatThrownBy(() -> change(Duration.ofMillis(20)))
                .hasMessageContainingAll("cannot change jar", "close the programs");
    }

    @Test
    void retriesNoOtherFailure() {
        failures.add(new NoSuchFileException("jar"));

        assertThatThrownBy(() -> change(Duration.ofMinutes(1)))
                .isInstanceOf(NoSuchFileException.class);
    }

    private void change(Duration timeout) throws IOException {
        HeldFiles.retry(
                Path.of("jar"),
                timeout,
                () -> {
                    if (!failures.isEmpty()) {
                        throw failures.remove();
                    }
                });
    }
}
