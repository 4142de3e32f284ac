package proglog.agent;

import java.io.IOException;
import java.io.InputStream;

/// Reads a [BackupFile] from a stream. A reader's own class `BackupFile` may be older than this
/// interface, so other classes do not rely on it.
interface BackupReader {

    /// Receives the files of a backup.
    interface FileReader {

        /// Reads the `size` bytes of the file `name` from `content`.
        void read(String name, long size, InputStream content) throws IOException;
    }

    /// Gives each file in `source` to `reader`. Fails unless the backup is complete and its
    /// checksum matches.
    BackupFile.Content readFrom(BackupSource.Opener source, FileReader reader) throws IOException;
}
