package proglog.agent;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import proglog.Background;
import proglog.loadbalance.Proglog;

/// A backup to a medium that takes the first file's name, and then nothing until [#finish].
final class StalledBackup implements AutoCloseable {

    private final CompletableFuture<Boolean> hasBegun = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Background<String> backup;

    /// Returns when the nodes have taken their snapshots.
    StalledBackup(Proglog client) {
        backup = Background.start(() -> Backup.write(client.channel(), new Medium()));
        Background.until(hasBegun::isDone);
    }

    private final class Medium extends OutputStream {

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int count) {
            written.write(bytes, from, count);
            if (written.size() > 100) {
                hasBegun.complete(true);
                mayGoOn.join();
            }
        }
    }

    /// Lets the backup end, and stores it in `file`.
    void finish(Path file) throws Exception {
        mayGoOn.complete(true);
        var _ = backup.result();
        Files.write(file, written.toByteArray());
    }

    @Override
    public void close() {
        mayGoOn.complete(true);
        backup.close();
    }
}
