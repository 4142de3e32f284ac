package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/// A file that is opened for each operation and closed after it. Thread-safe.
///
/// A log may have more sealed segments than a process may have open files. They are mostly read
/// through a mapping. After [#close] no reader has the file open, so a rename can replace it.
final class OnDemandFile implements DataFile {

    private final Disk disk;
    private final Path path;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<DataFile> borrowed = new ArrayList<>(); // guarded by lock
    private boolean closed; // guarded by lock

    OnDemandFile(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    @FunctionalInterface
    private interface Operation {
        void on(DataFile file) throws IOException;
    }

    /// Opens the file until [#giveBack] or [#close].
    DataFile borrow(OpenOption option) throws IOException {
        lock.lock();
        try {
            if (closed) { // another file may have this name already
                throw new ClosedChannelException();
            }
            DataFile file = disk.open(path, option);
            borrowed.add(file);
            return file;
        } finally {
            lock.unlock();
        }
    }

    /// Closes a file from [#borrow].
    void giveBack(DataFile file) throws IOException {
        lock.lock();
        try {
            if (borrowed.remove(file)) {
                file.close();
            }
        } finally {
            lock.unlock();
        }
    }

    private void run(OpenOption option, Operation operation) throws IOException {
        DataFile file = borrow(option);
        try (Closeable _ = () -> giveBack(file)) {
            operation.on(file);
        }
    }

    @Override
    public void read(byte[] target, int from, int count, long position) throws IOException {
        run(StandardOpenOption.READ, file -> file.read(target, from, count, position));
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        run(StandardOpenOption.WRITE, file -> file.write(source, position));
    }

    @Override
    public void force() throws IOException {
        run(StandardOpenOption.WRITE, DataFile::force);
    }

    @Override
    public void truncate(long size) throws IOException {
        run(StandardOpenOption.WRITE, file -> file.truncate(size));
    }

    @Override
    public long size() throws IOException {
        DataFile file = borrow(StandardOpenOption.READ);
        try (Closeable _ = () -> giveBack(file)) {
            return file.size();
        }
    }

    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            closed = true;
            while (!borrowed.isEmpty()) {
                borrowed.removeLast().close();
            }
        } finally {
            lock.unlock();
        }
    }
}
