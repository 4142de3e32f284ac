package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The local disk, with failures, delays and counters for tests. For many threads.
///
/// A failed write leaves half of its bytes in the file, as a real one can. Like every file in a
/// test, its files obey the rules of Windows: see [OpenFiles].
public final class FaultyDisk implements Disk {

    /// The operations that can fail.
    public enum Operation {
        OPEN,
        READ,
        WRITE,
        FORCE,
        TRUNCATE,
        SIZE,
        CLOSE,
        SYNC_DIRECTORY
    }

    /// Called before each operation on `path`. It may throw or wait.
    @FunctionalInterface
    public interface Fault {
        void before(Operation operation, Path path, long bytes) throws IOException;
    }

    static final Fault NONE = (_, _, _) -> {};

    private final Disk disk = new LocalDisk();
    private final AtomicLong space = new AtomicLong(Long.MAX_VALUE); // bytes that may be written
    private final boolean isDurable;
    private final AtomicInteger openFiles = new AtomicInteger();
    private volatile Fault fault = NONE; // written by the test
    private volatile Path forgotten = Path.of(""); // written by the test

    /// A disk with real syncs.
    public FaultyDisk() {
        this(true);
    }

    private FaultyDisk(boolean isDurable) {
        this.isDurable = isDurable;
    }

    /// A disk that ignores syncs. It is faster, and enough for tests without power cuts.
    public static FaultyDisk volatileDisk() {
        return new FaultyDisk(false);
    }

    /// Calls `next` before each operation from now on.
    public void breakWith(Fault next) {
        fault = next;
    }

    /// Lets all operations of this kind fail with this message.
    public void fail(Operation broken, String message) {
        breakWith((operation, _, _) -> {
            if (operation == broken) {
                throw new IOException(message);
            }
        });
    }

    /// The number of open files.
    public int openFiles() {
        return openFiles.get();
    }

    /// Ends all failures.
    public void heal() {
        fault = NONE;
        space.set(Long.MAX_VALUE);
    }

    /// Simulates lost writes in the file at `path`.
    public void forget(Path path) {
        forgotten = path;
    }

    /// Lets the disk be full after this many more bytes.
    void limitSpace(long bytes) {
        space.set(bytes);
    }

    @Override
    public DataFile open(Path path, OpenOption... options) throws IOException {
        fault.before(Operation.OPEN, path, 0);
        DataFile file = disk.open(path, options);
        openFiles.incrementAndGet();
        return new FaultyFile(path, file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        fault.before(Operation.SYNC_DIRECTORY, directory, 0);
        if (isDurable) {
            disk.syncDirectory(directory);
        }
    }

    @Override
    public boolean repairLostWrites(Path path, long from) throws IOException {
        fault.before(Operation.READ, path, 0);
        if (path.equals(forgotten)) {
            forgotten = Path.of("");
            LostWrites.rewrite(path);
            return true;
        }
        return isDurable && disk.repairLostWrites(path, from);
    }

    private final class FaultyFile implements DataFile {
        private final Path path;
        private final DataFile file;
        private final AtomicBoolean closed = new AtomicBoolean();

        FaultyFile(Path path, DataFile file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public void read(byte[] target, int from, int count, long position) throws IOException {
            fault.before(Operation.READ, path, count);
            file.read(target, from, count, position);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            int count = source.remaining();
            try {
                fault.before(Operation.WRITE, path, count);
            } catch (IOException e) {
                writeOnly(count / 2, source, position);
                throw e;
            }
            long left = space.addAndGet(-count);
            if (left < 0) {
                writeOnly((int) Math.max(0, left + count), source, position);
                space.set(0);
                throw new IOException("No space left on device");
            }
            file.write(source, position);
        }

        private void writeOnly(int count, ByteBuffer source, long position) throws IOException {
            file.write(source.slice(source.position(), count), position);
        }

        @Override
        public void force() throws IOException {
            fault.before(Operation.FORCE, path, 0);
            if (isDurable) {
                file.force();
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            fault.before(Operation.TRUNCATE, path, 0);
            file.truncate(size);
        }

        @Override
        public long size() throws IOException {
            fault.before(Operation.SIZE, path, 0);
            return file.size();
        }

        @Override
        public void close() throws IOException {
            if (closed.getAndSet(true)) {
                return;
            }
            openFiles.decrementAndGet();
            try (file) {
                fault.before(Operation.CLOSE, path, 0);
            }
        }
    }
}
