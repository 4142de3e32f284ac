package proglog.storage;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs a file whose content is in the page cache but not on the disk.
///
/// When Linux cannot write a page to the disk, it reports that to one fsync and then treats the
/// page as clean. Later fsyncs have nothing to do and succeed, and every process still reads the
/// page from the cache, until the machine restarts. So the file is compared with what the disk
/// returns (direct I/O), and copied to a new file if they differ. Writing the same bytes again in
/// place does not help: ext4 may leave their blocks marked as unwritten.
final class LostWrites {

    private static final Logger logger = LoggerFactory.getLogger(LostWrites.class);

    private static final Disk DISK = new LocalDisk();

    /// Direct I/O needs positions and sizes in whole blocks of the file system. This is a multiple
    /// of every block size.
    private static final int BLOCK_BYTES = 1024 * 1024;

    /// A multiple of the usual block sizes. A starting node checks thousands of files that fit it.
    private static final int SMALL_BYTES = 64 * 1024;

    private LostWrites() {}

    /// Like [DurableFiles#repairLostWrites], for a file that has just been synced.
    static boolean repair(Path file, long from) throws IOException {
        if ((Files.size(file) <= SMALL_BYTES && isOnDisk(file, 0, SMALL_BYTES))
                || isOnDisk(file, from - from % BLOCK_BYTES, BLOCK_BYTES)) {
            return false;
        }
        logger.warn("copying {} to a new file, because part of it may not be durable", file);
        rewrite(file);
        return true;
    }

    private static boolean isOnDisk(Path file, long from, int blockBytes) throws IOException {
        return Uninterrupted.run(() -> {
            try (DataFile cached = DISK.open(file, StandardOpenOption.READ);
                    FileChannel direct =
                            FileChannel.open(file, StandardOpenOption.READ, directIo());
                    Arena arena = Arena.ofConfined()) {
                byte[] expected = new byte[blockBytes];
                ByteBuffer found = arena.allocate(blockBytes, blockBytes).asByteBuffer();
                long size = cached.size();
                for (long at = from; at < size; at += blockBytes) {
                    int count = (int) Math.min(blockBytes, size - at);
                    cached.read(expected, 0, count, at);
                    if (!read(direct, found, at, count)
                            || !found.equals(ByteBuffer.wrap(expected, 0, count))) {
                        return false;
                    }
                }
                return true;
            } catch (FileSystemException | UnsupportedOperationException e) {
                logger.debug("{} is on a file system without direct I/O", file, e);
                return false;
            }
        });
    }

    // Looked up by name: javac warns about every use of its module, and the warning cannot be
    // suppressed.
    private static OpenOption directIo() {
        try {
            Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
            return (OpenOption) options.getField("DIRECT").get(null);
        } catch (ReflectiveOperationException e) {
            throw new UnsupportedOperationException(e);
        }
    }

    /// Returns false if the disk cannot be read there. On Linux 7.3, ext4 fails a direct read of
    /// blocks whose write has failed.
    private static boolean read(FileChannel direct, ByteBuffer block, long at, int count)
            throws ClosedChannelException {
        block.clear();
        try {
            int read = 0;
            while (read >= 0 && block.position() < count) {
                read = direct.read(block, at + block.position());
            }
        } catch (ClosedChannelException interrupted) {
            throw interrupted;
        } catch (IOException unreadable) {
            logger.debug("a direct read at position {} failed", at, unreadable);
            return false;
        }
        block.flip();
        return true;
    }

    /// Copies `file` to a new file, durably, which takes its name.
    static void rewrite(Path file) throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + ".tmp");
        try (DataFile source = DISK.open(file, StandardOpenOption.READ)) {
            DurableFiles.write(DISK, copy, target -> copy(source, target));
        }
        // After a crash, this file makes a log sync its directory.
        Path unsynced =
                Files.write(copy.resolveSibling("unsynced-" + copy.getFileName()), new byte[0]);
        DurableFiles.rename(copy, file);
        Files.delete(unsynced);
    }

    private static void copy(DataFile source, DataFile target) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        byte[] zeros = new byte[BLOCK_BYTES];
        long size = source.size();
        for (long at = 0; at < size; at += BLOCK_BYTES) {
            int count = (int) Math.min(BLOCK_BYTES, size - at);
            source.read(block, 0, count, at);
            boolean isLast = at + count == size; // must be written, to give the file its size
            if (isLast || !Arrays.equals(block, zeros)) { // zeros stay a hole that takes no space
                target.write(ByteBuffer.wrap(block, 0, count), at);
            }
        }
    }
}
