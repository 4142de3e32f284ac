package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.IntFunction;

/// Reads a store into heap buffers that the caller of a cursor lends. Not thread-safe.
///
/// It keeps the store's file open, because a sealed store would open it for each read. Call
/// [#closeFile] before you read another store. Closing the store closes the file, too.
final class LentMemory {

    private final IntFunction<ByteBuffer> buffers;
    private Optional<Borrowed> file = Optional.empty();

    private record Borrowed(OnDemandFile owner, DataFile open) {}

    LentMemory(IntFunction<ByteBuffer> buffers) {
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
                OnDemandFile owner = store.onDemand();
                file = Optional.of(new Borrowed(owner, owner.borrow(StandardOpenOption.READ)));
            }
            ByteBuffer target = buffers.apply(count).slice().limit(count);
            file.get().open().read(target.array(), target.arrayOffset(), count, from);
            return target;
        } catch (IOException _) { // the store may be able to read without another open file
            return ByteBuffer.wrap(store.read(from, to));
        }
    }

    void closeFile() {
        try {
            if (file.isPresent()) {
                file.get().owner().giveBack(file.get().open());
            }
        } catch (IOException _) {
            // nothing was written
        }
        file = Optional.empty();
    }
}
