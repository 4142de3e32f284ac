package proglog.storage.cli;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Arrays;
import proglog.storage.DataFile;
import proglog.storage.Disk;

/// The disk for a reader of files that another process is writing. Thread-safe.
///
/// The writer cuts the zeros off a store and its index when the segment is full or the log is
/// closed. A reader that took the file's size before still gets the zeros.
record ShrinkingFiles(Disk disk) implements Disk {

    @Override
    public DataFile open(Path path, OpenOption... options) throws IOException {
        return new Padded(disk.open(path, options));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
    }

    @Override
    public boolean repairLostWrites(Path path, long from) throws IOException {
        return disk.repairLostWrites(path, from);
    }

    private record Padded(DataFile file) implements DataFile {

        @Override
        public void read(byte[] target, int from, int count, long position) throws IOException {
            try {
                file.read(target, from, count, position);
            } catch (EOFException _) {
                int left = Math.clamp(file.size() - position, 0, count - 1);
                Arrays.fill(target, from + left, from + count, (byte) 0);
                if (left > 0) {
                    read(target, from, left, position);
                }
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            file.write(source, position);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
