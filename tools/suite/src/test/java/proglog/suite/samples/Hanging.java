package proglog.suite.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/// A class that is stuck after its one test, which has started a program.
public final class Hanging {

    /// The file that the program keeps locked while it runs.
    public static final String LOCKED = "target/hanging.lock";

    @Test
    void startsAProgram() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process program =
                new ProcessBuilder(
                                java,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Hanging.class.getName())
                        .start();

        assertThat(program.inputReader().readLine()).isEqualTo("locked");
    }

    // For longer than the timeout of the test that waits for the lock.
    @AfterAll
    static void hang() throws InterruptedException {
        var _ = new CountDownLatch(1).await(30, TimeUnit.MINUTES);
    }

    /// The program.
    public static void main(String[] args) throws IOException, InterruptedException {
        try (FileChannel file =
                        FileChannel.open(
                                Path.of(LOCKED),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            System.out.println("locked");
            hang();
        }
    }
}
