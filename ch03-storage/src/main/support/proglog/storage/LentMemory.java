package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.IntFunction;

/// Reads a store into heap buffers that the caller of a cursor lends. Not thread-safe.
///
/// It keeps the store's file open, because a sealed store would open it for each read. Call
/// [#closeFile] before you read another store.
final class LentMemory {

    private final Disk disk;
    private final IntFunction<ByteBuffer> buffers;
    private Optional<DataFile> file = Optional.empty();

    LentMemory(Disk disk, IntFunction<ByteBuffer> buffers) {
        this.disk = disk;
        this.buffers = buffers;
    }

    /// Like [Store#readAheadBytes]. The first read only finds the size of a frame.
    int readAheadBytes() {
        return file.isEmpty() ? 0 : Store.CHUNK_BYTES;
    }

    /// Like [Store#read]. The bytes begin at the result's array offset.
    ByteBuffer read(Store store, long from, long to) throws IOException {
        int count = Math.toIntExact(to - from);
        try {
            if (file.isEmpty()) {
                file = Optional.of(disk.open(store.path(), StandardOpenOption.READ));
            }
            ByteBuffer target = buffers.apply(count).slice().limit(count);
            file.get().read(target.array(), target.arrayOffset(), count, from);
            return target;
        } catch (IOException _) { // the store may still read a file that a truncation has replaced
            return ByteBuffer.wrap(store.read(from, to));
        }
    }

    void closeFile() {
        try {
            if (file.isPresent()) {
                file.get().close();
            }
        } catch (IOException _) {
            // nothing was written
        }
        file = Optional.empty();
    }
}
