package proglog.course.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// An open file or folder of a [SimulatedDisk]. For many threads. As with a real channel, an
/// interrupt of a thread that uses it closes it.
final class DiskChannel extends FileChannel {

    private interface Access<T> {
        T run() throws IOException;
    }

    private final SimulatedDisk disk;
    private final String path;
    private final Node node;
    private final boolean reads;
    private final boolean writes;
    private final boolean appends;
    private final boolean syncs;
    private long cursor; // the channel's position; under the disk's lock

    DiskChannel(SimulatedDisk disk, String path, Node node, Set<? extends OpenOption> options) {
        this.disk = disk;
        this.path = path;
        this.node = node;
        this.appends = options.contains(APPEND);
        this.writes = options.contains(WRITE) || appends;
        this.reads = options.contains(READ) || !writes;
        this.syncs = options.contains(SYNC) || options.contains(DSYNC);
    }

    String path() {
        return path;
    }

    Node node() {
        return node;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return access(() -> {
            int count = read(target, cursor);
            cursor += Math.max(count, 0);
            return count;
        });
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        return access(() -> {
            long total = 0;
            for (int i = offset; i < offset + length; i++) {
                int count = read(targets[i]);
                if (count < 0) {
                    return total == 0 ? -1 : total;
                }
                total += count;
                if (targets[i].hasRemaining()) {
                    break;
                }
            }
            return total;
        });
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        requireNotNegative(position);
        return access(() -> {
            if (!reads) {
                throw new NonReadableChannelException();
            }
            if (!target.hasRemaining()) {
                return 0;
            }
            if (position >= file().visible.size()) {
                return -1;
            }
            byte[] bytes =
                    disk.read(file(), (int) position, disk.faults().part(target.remaining()));
            target.put(bytes);
            return bytes.length;
        });
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source}, 0, 1);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        return access(() -> put(Arrays.asList(sources).subList(offset, offset + length), -1));
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        requireNotNegative(position);
        return access(() -> put(List.of(source), position));
    }

    // One write, at the channel's position if `position` is -1. As on Linux, APPEND overrules it.
    private int put(List<ByteBuffer> sources, long position) throws IOException {
        requireWritable();
        ByteBuffer all =
                ByteBuffer.allocate(sources.stream().mapToInt(ByteBuffer::remaining).sum());
        if (!all.hasRemaining()) {
            return 0;
        }
        sources.forEach(source -> all.put(source.duplicate()));
        long at = appends ? file().visible.size() : position < 0 ? cursor : position;
        byte[] part = Arrays.copyOf(all.array(), disk.faults().part(all.capacity()));
        int count = disk.write(path, file(), at, part);
        if (position < 0) {
            cursor = at + count;
        }
        if (syncs) {
            disk.sync(path, node);
        }
        int left = count;
        for (ByteBuffer source : sources) {
            int taken = Math.min(left, source.remaining());
            source.position(source.position() + taken);
            left -= taken;
        }
        return count;
    }

    @Override
    public long position() throws IOException {
        return access(() -> appends ? size() : cursor);
    }

    @Override
    public FileChannel position(long position) throws IOException {
        requireNotNegative(position);
        return access(() -> {
            cursor = position;
            return this;
        });
    }

    @Override
    public long size() throws IOException {
        return access(() -> node instanceof Node.File file ? file.visible.size() : 0);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        requireNotNegative(size);
        return access(() -> {
            requireWritable();
            disk.truncate(path, file(), size);
            cursor = Math.min(cursor, size);
            return this;
        });
    }

    @Override
    public void force(boolean metaData) throws IOException {
        access(() -> {
            if (!writes) {
                disk.rules.syncWithoutWriting(path, node);
            }
            disk.sync(path, node);
            return this;
        });
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target)
            throws IOException {
        requireNotNegative(count);
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.clamp(size() - position, 0, count));
        read(bytes, position);
        return target.write(bytes.flip());
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count)
            throws IOException {
        requireNotNegative(count);
        long done = 0;
        while (done < count) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(count - done, 1 << 16));
            if (source.read(bytes) <= 0) {
                break;
            }
            for (bytes.flip(); bytes.hasRemaining(); ) {
                done += write(bytes, position + done);
            }
        }
        return done;
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
        throw SimulatedDisk.cannotSimulate("a mapped file", "read(buffer, position) and write");
    }

    @Override
    public MemorySegment map(MapMode mode, long position, long size, Arena arena) {
        throw SimulatedDisk.cannotSimulate("a mapped file", "read(buffer, position) and write");
    }

    // All users of the disk are in one process, so a lock is never waited for.
    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return tryLock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return access(() -> {
            if (!shared) {
                requireWritable();
            } else if (!reads) {
                throw new NonReadableChannelException();
            }
            if (node.locks.stream().anyMatch(held -> held.overlaps(position, size))) {
                throw new OverlappingFileLockException();
            }
            FileLock lock = new RegionLock(position, size, shared);
            node.locks.add(lock);
            return lock;
        });
    }

    private final class RegionLock extends FileLock {

        RegionLock(long position, long size, boolean shared) {
            super(DiskChannel.this, position, size, shared);
        }

        @Override
        public boolean isValid() {
            synchronized (disk) {
                return node.locks.contains(this);
            }
        }

        @Override
        public void release() throws IOException {
            access(() -> node.locks.remove(this));
        }
    }

    @Override
    protected void implCloseChannel() {
        synchronized (disk) {
            node.locks.removeIf(lock -> equals(lock.channel()));
            disk.channels.remove(this);
        }
    }

    private <T> T access(Access<T> access) throws IOException {
        T result = exclusively(access);
        disk.faults().afterACall();
        return result;
    }

    private <T> T exclusively(Access<T> access) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        try {
            if (!Thread.currentThread().isInterrupted()) {
                synchronized (disk) {
                    return access.run();
                }
            }
        } catch (InterruptedIOException _) {
            // The interrupt came during a sync.
        }
        // Closing takes the channel's lock and then the disk's, so the outermost call does it.
        if (Thread.holdsLock(disk)) {
            throw new InterruptedIOException();
        }
        close();
        throw new ClosedByInterruptException();
    }

    private Node.File file() throws IOException {
        if (node instanceof Node.File file) {
            return file;
        }
        throw new IOException("Is a directory");
    }

    private void requireWritable() {
        if (!writes) {
            throw new NonWritableChannelException();
        }
    }

    private static void requireNotNegative(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("negative position or size: " + number);
        }
    }
}
