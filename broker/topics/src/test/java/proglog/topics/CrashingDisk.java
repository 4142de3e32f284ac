package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import proglog.topics.partition.LoneReplica;

/// A directory whose content at some moment replaces it later: all of it as after a crash, or only
/// what was synced as after a power cut. For that it is an ext4 in a file, which writes nothing
/// unasked for five minutes.
public record CrashingDisk(Path directory, boolean losesPower) implements AutoCloseable {

    public static CrashingDisk open(Path directory, boolean losesPower) throws IOException {
        CrashingDisk disk = new CrashingDisk(directory, losesPower);
        Files.createDirectory(directory.resolve("disk"));
        if (losesPower) {
            boolean isMounted =
                    disk.run("truncate -s 48M image && mkfs.ext4 -q -F image && " + MOUNT);
            assumeTrue(
                    isMounted || "true".equals(System.getenv("REQUIRE_POWER_CUT")),
                    "needs Linux and root, to mount file systems");
            assertThat(isMounted).isTrue();
        }
        return disk;
    }

    // Without noauto_da_alloc, ext4 would sync a file that a rename puts in the place of another.
    private static final String MOUNT = "mount -o loop,commit=300,noauto_da_alloc image disk";

    public Path data() {
        return directory.resolve("disk/data");
    }

    /// Keeps the content of this moment. It tries again if a background thread has changed the
    /// content meanwhile.
    public void capture() {
        assertThat(
                        LoneReplica.deadline()
                                .poll(
                                        Duration.ofMillis(1),
                                        () ->
                                                run(
                                                        losesPower
                                                                ? "cp --sparse=always image kept &&"
                                                                        + " cmp image kept"
                                                                : "rm -rf kept && cp -a disk kept"
                                                                      + " && diff -rq disk kept")))
                .isTrue();
    }

    /// Goes back to the captured moment. No file may be open.
    public void revert() {
        assertThat(
                        run(
                                losesPower
                                        ? "umount -l disk && mv kept image && " + MOUNT
                                        : "rm -r disk && mv kept disk"))
                .isTrue();
    }

    private boolean run(String script) {
        try {
            return new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + script)
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .onExit()
                            .orTimeout(1, TimeUnit.MINUTES)
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        assertThat(!losesPower || run("umount -l disk")).isTrue();
    }
}
