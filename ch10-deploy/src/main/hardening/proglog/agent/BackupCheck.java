package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Optional;
import proglog.CommitLogException;
import proglog.FailureText;

/// Says whether a [BackupFile] can be restored, in one pass over it. Its checksum does not: it also
/// covers what was corrupt before the backup was written. Not thread-safe.
final class BackupCheck {

    private final BackupFile file;
    private final BackupContents contents = new BackupContents();
    private Optional<Exception> corruption = Optional.empty();

    private BackupCheck(BackupFile file) {
        this.file = file;
    }

    /// Reads every entry of the backup. Fails unless it can be restored. Says what it holds.
    static String verify(BackupSource source) throws IOException {
        BackupCheck check = new BackupCheck(source.file());
        var _ = check.file.verify(check::read);
        return check.finish();
    }

    /// The same, and extracts the files into the empty `folder`. They may stay after a failure.
    static String unpack(BackupSource source, Path folder) throws IOException {
        BackupCheck check = new BackupCheck(source.file());
        try {
            check.file.unpack(folder, check::read);
        } catch (FileAlreadyExistsException _) { // a changed name is that of an earlier file
            throw check.file.damaged();
        }
        return check.finish();
    }

    // Reads on after a corrupt entry, because only the checksum at the end tells whether this copy
    // of the backup is at fault, or the node that wrote it.
    private void read(String name, long size, InputStream content) throws IOException {
        ObservedInput one = new ObservedInput(content, size, (_, _, _) -> {});
        try {
            if (corruption.isEmpty()) {
                contents.read(name, size, one);
            }
        } catch (CommitLogException | IllegalArgumentException found) {
            corruption = Optional.of(found);
        }
        one.skipRest();
    }

    private String finish() throws IOException {
        if (corruption.isPresent()) {
            throw cannotBeRestored(corruption.get());
        }
        try {
            return contents.finish();
        } catch (CommitLogException found) {
            throw cannotBeRestored(found);
        }
    }

    private IOException cannotBeRestored(Exception reason) {
        return new IOException(
                "%s cannot be restored: %s".formatted(file.path(), FailureText.of(reason)), reason);
    }
}
