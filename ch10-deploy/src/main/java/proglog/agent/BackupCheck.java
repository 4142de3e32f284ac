package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import proglog.CommitLogException;
import proglog.loadbalance.FanOut;
import proglog.storage.DurableFiles;
import proglog.text.FailureText;

/// Says whether a [BackupFile] can be restored, in one pass over it. Its checksum does not: it also
/// covers what was corrupt before the backup was written. Not thread-safe.
final class BackupCheck {

    private final Path name;
    private final BackupContents contents = new BackupContents();
    private Optional<Exception> corruption = Optional.empty();

    private BackupCheck(Path name) {
        this.name = name;
    }

    /// Reads every entry of the backup. Fails unless it can be restored. Says what it holds.
    static String verify(BackupSource source) throws IOException {
        BackupCheck check = new BackupCheck(source.name());
        source.read(check::read);
        return check.finish();
    }

    /// The same, and extracts the files into the empty `folder` and syncs them. They may stay after
    /// a failure.
    static String unpack(BackupSource source, Path folder) throws IOException {
        BackupCheck check = new BackupCheck(source.name());
        List<Callable<Path>> syncs = new ArrayList<>();
        source.read((file, size, content) -> {
            Path target = folder.resolve(file);
            try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
                check.read(file, size, new ObservedInput(content, size, out::write));
            } catch (FileAlreadyExistsException _) { // a changed name is that of an earlier file
                throw source.damaged();
            }
            syncs.add(() -> {
                DurableFiles.sync(target);
                return target;
            });
        });
        var _ = FanOut.onFiles(syncs);
        DurableFiles.syncDirectory(folder);
        return check.finish();
    }

    // Reads on after a corrupt entry, because only the checksum at the end tells whether this copy
    // of the backup is at fault, or the node that wrote it.
    private void read(String file, long size, InputStream content) throws IOException {
        ObservedInput one = new ObservedInput(content, size, (_, _, _) -> {});
        try {
            if (corruption.isEmpty()) {
                contents.read(file, size, one);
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
                "%s cannot be restored: %s".formatted(name, FailureText.of(reason)), reason);
    }
}
