package proglog.torture;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// One wrong bit in the log of a node, until it is closed. For one thread only.
///
/// The bit is in the first half of a recent segment. At the very end of a log, nobody could tell
/// damage from a write that was torn.
final class FlippedBit implements AutoCloseable {

    private static final int ENOUGH_BYTES = 64 * 1024;

    // It stays open, because the node may rename or delete the file.
    private final RandomAccessFile file;
    private final long position;
    private final int mask;

    private FlippedBit(RandomAccessFile file, long position, int mask) {
        this.file = file;
        this.position = position;
        this.mask = mask;
    }

    /// Flips a bit in the log below the data directory `data`.
    static FlippedBit in(Path data, Random random) throws IOException {
        Path store = recentStore(data);
        int quarter = usedBytes(store) / 4;
        FlippedBit bit =
                new FlippedBit(
                        new RandomAccessFile(store.toFile(), "rw"),
                        quarter + random.nextInt(quarter),
                        1 << random.nextInt(Byte.SIZE));
        bit.flip();
        return bit;
    }

    // The newest one that has enough entries, or else the oldest.
    private static Path recentStore(Path data) throws IOException {
        Path copies = data.resolve("records"); // of engines that keep them apart
        List<Path> stores;
        try (Stream<Path> files = Files.list(Files.exists(copies) ? copies : data.resolve("log"))) {
            stores = files.filter(file -> file.toString().endsWith(".store")).sorted().toList();
        }
        for (Path store : stores.reversed()) {
            if (usedBytes(store) >= ENOUGH_BYTES) {
                return store;
            }
        }
        return stores.getFirst();
    }

    // The active segment may end in zeros, which the node is about to replace.
    private static int usedBytes(Path store) throws IOException {
        byte[] bytes = Files.readAllBytes(store);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private void flip() throws IOException {
        file.seek(position);
        int before = file.read();
        if (before >= 0) {
            file.seek(position);
            file.write(before ^ mask);
            file.getFD().sync();
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            flip();
        }
    }
}
