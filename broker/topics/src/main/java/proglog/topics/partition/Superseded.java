package proglog.topics.partition;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Arrays;
import proglog.Bytes;
import proglog.storage.PortableFiles;

/// Finds the records that have a later record with the same key, in a fixed amount of heap and in
/// linear time. The caller numbers the records from 0 on. Not thread-safe.
///
/// A table maps 128 bits of each key's SHA-256 to the latest record with that key. A full table is
/// spilled into 64 files, by six bits of the hash. All records of a key are then in one file, in
/// order, and each file goes through the table in the same way, with the next six bits. The result
/// is one bit for each record, in a mapped file.
public final class Superseded implements AutoCloseable {

    /// The slots of the usual table, which takes 6 MiB.
    public static final int SLOTS = 1 << 18;

    private static final int SPILL_BITS = 6;
    private static final int FILES = 1 << SPILL_BITS;
    private static final int SLOT =
            3; // the two halves of the hash, and the record's number plus one
    private static final int SLOT_BYTES = SLOT * Long.BYTES;
    private static final int CHUNK_BYTES = 1024 * SLOT_BYTES;

    private final Arena arena = Arena.ofConfined();
    private final MessageDigest digest = sha256();
    private final byte[] salt = new byte[Long.BYTES]; // so that nobody can choose keys for one slot
    private final Path scratch;
    private final Runnable pace;
    private final MemorySegment bits;
    private final long[] table;
    private long spilledSum; // of the entries in the files
    private long supersededSum; // of the records whose bits are set
    private int size; // of the table
    private int depth; // how often the entries in the table have been spilled
    private boolean hasSpilled; // at this depth

    /// @param scratch an empty directory, which the caller deletes
    /// @param slots a power of two
    /// @param pace runs after each piece of work
    Superseded(Path scratch, long records, int slots, Runnable pace) throws IOException {
        this.scratch = scratch;
        this.pace = pace;
        this.table = new long[SLOT * (int) Math.min(slots, 4 * Long.highestOneBit(records + 1))];
        new SecureRandom().nextBytes(salt);
        try (RandomAccessFile file = new RandomAccessFile(scratch.resolve("bits").toFile(), "rw")) {
            while (file.length()
                    <= records / Byte.SIZE) { // a full disk would fail a write into a hole
                file.write(new byte[CHUNK_BYTES]);
            }
            this.bits =
                    file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, file.length(), arena);
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    /// Notes the `key` of a record whose `number` is above all earlier ones.
    void add(long number, Bytes key) throws IOException {
        digest.update(salt);
        digest.update(key.<ByteBuffer>shareWith(ByteBuffer::wrap));
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        put(hash.getLong(), hash.getLong(), number);
    }

    private void put(long high, long low, long number) throws IOException {
        int slots = table.length / SLOT;
        int at = SLOT * (int) (low & (slots - 1));
        while (table[at + 2] != 0 && (table[at] != high || table[at + 1] != low)) {
            at = (at + SLOT) % table.length;
        }
        long earlier = table[at + 2] - 1;
        table[at] = high;
        table[at + 1] = low;
        table[at + 2] = number + 1;
        if (earlier >= 0) {
            supersededSum += mix(0, 0, earlier);
            bits.set(
                    ValueLayout.JAVA_BYTE,
                    earlier / Byte.SIZE,
                    (byte) (byteOf(earlier) | 1 << (earlier % Byte.SIZE)));
        } else if (++size >= slots / 4 * 3) {
            spill();
        }
    }

    private void spill() throws IOException {
        ByteBuffer[] chunks = new ByteBuffer[FILES];
        Arrays.setAll(chunks, _ -> ByteBuffer.allocate(Math.min(CHUNK_BYTES, size * SLOT_BYTES)));
        for (int at = 0; at < table.length; at += SLOT) {
            if (table[at + 2] != 0) {
                spilledSum += mix(table[at], table[at + 1], table[at + 2] - 1);
                int file = (int) (table[at] >>> (depth * SPILL_BITS)) & (FILES - 1);
                if (!chunks[file]
                        .putLong(table[at])
                        .putLong(table[at + 1])
                        .putLong(table[at + 2] - 1)
                        .hasRemaining()) {
                    write(file, chunks[file]);
                }
            }
        }
        for (int file = 0; file < FILES; file++) {
            write(file, chunks[file]);
        }
        clear();
        hasSpilled = true;
    }

    private void write(int file, ByteBuffer chunk) throws IOException {
        if (chunk.position() > 0) {
            try (OutputStream out =
                    Files.newOutputStream(
                            path(depth, file),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND)) {
                out.write(chunk.array(), chunk.arrayOffset(), chunk.position());
            }
            chunk.clear();
            pace.run();
        }
    }

    private Path path(int level, int file) {
        return scratch.resolve("keys-" + level + "-" + file);
    }

    private void clear() {
        Arrays.fill(table, 0);
        size = 0;
    }

    /// Compares the keys that were spilled. It follows the last [#add].
    void finish() throws IOException {
        if (!hasSpilled) {
            clear();
            return;
        }
        spill();
        int level = depth;
        for (int file = 0; file < FILES; file++) {
            if (PortableFiles.exists(path(level, file))) {
                depth = level + 1;
                hasSpilled = false;
                putAll(path(level, file));
                finish();
            }
        }
    }

    private void putAll(Path spilled) throws IOException {
        try (InputStream in = Files.newInputStream(spilled, StandardOpenOption.DELETE_ON_CLOSE)) {
            for (byte[] bytes = in.readNBytes(CHUNK_BYTES);
                    bytes.length > 0;
                    bytes = in.readNBytes(CHUNK_BYTES)) {
                for (ByteBuffer chunk = ByteBuffer.wrap(bytes); chunk.hasRemaining(); ) {
                    long high = chunk.getLong();
                    long low = chunk.getLong();
                    long number = chunk.getLong();
                    spilledSum -= mix(high, low, number);
                    put(high, low, number);
                }
                pace.run();
            }
        }
    }

    /// Whether the record with this `number` is superseded. It follows [#finish].
    boolean contains(long number) {
        return (byteOf(number) & 1 << (number % Byte.SIZE)) != 0;
    }

    /// Fails unless the files have returned what was written to them. It follows the last
    /// [#contains].
    void verify() throws IOException {
        long sum = 0;
        for (long number = 0; number < bits.byteSize() * Byte.SIZE; number++) {
            sum += contains(number) ? mix(0, 0, number) : 0;
        }
        if (spilledSum != 0 || sum != supersededSum) {
            throw new IOException(
                    "the temporary files in %s were corrupted; check the disk".formatted(scratch));
        }
    }

    private static long mix(long high, long low, long number) {
        long mixed = (high + Long.rotateLeft(low, 21) + number + 1) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }

    private byte byteOf(long number) {
        return bits.get(ValueLayout.JAVA_BYTE, number / Byte.SIZE);
    }

    @Override
    public void close() {
        arena.close();
    }
}
