package proglog.topics;

import com.google.protobuf.UnsafeByteOperations;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import proglog.LogUnavailableException;
import proglog.consensus.jraft.NodeFiles;
import proglog.storage.PortableFiles;
import proglog.topics.v1.ReadPinnedResponse;

/// The snapshot of a replica that a backup reads once, from its first byte to its last.
/// Thread-safe.
final class PinnedSnapshot {

    private static final int CHUNK_BYTES = 1024 * 1024;

    private final Path folder;
    private final int generation;
    private final long index;
    // The lock of this object guards these fields.
    private final Deque<Map.Entry<String, Long>> unread = new ArrayDeque<>(); // names and sizes
    private long position; // in all files
    private long positionInFile;

    PinnedSnapshot(Path folder, int generation, long index) {
        this.folder = folder;
        this.generation = generation;
        this.index = index;
    }

    long index() {
        return index;
    }

    boolean isOf(int wantedGeneration, long wantedIndex) {
        return generation == wantedGeneration && index == wantedIndex;
    }

    /// The bytes that follow the first `from` ones. Deletes what it has read.
    synchronized ReadPinnedResponse read(long from) throws IOException {
        if (from != position) {
            throw new LogUnavailableException("a response with a part of the snapshot was lost");
        }
        ReadPinnedResponse.Builder response = ReadPinnedResponse.newBuilder();
        if (from == 0) {
            unread.addAll(NodeFiles.sizesToCopy(folder).entrySet());
            unread.forEach(file -> response.addNames(file.getKey()).addSizes(file.getValue()));
        }
        long left = unread.stream().mapToLong(Map.Entry::getValue).sum() - positionInFile;
        byte[] chunk = new byte[(int) Math.min(left, CHUNK_BYTES)];
        for (int filled = 0; filled < chunk.length; ) {
            filled += readFirstFile(chunk, filled);
        }
        position += chunk.length;
        if (chunk.length == left) {
            delete();
        }
        return response.setContent(UnsafeByteOperations.unsafeWrap(chunk)).build();
    }

    private int readFirstFile(byte[] chunk, int filled) throws IOException {
        Path path = folder.resolve(unread.getFirst().getKey());
        long size = unread.getFirst().getValue();
        int length = (int) Math.min(size - positionInFile, chunk.length - filled);
        // Not a RandomAccessFile: on Windows it would keep retention from deleting the log's link.
        try (DataInputStream file = new DataInputStream(Files.newInputStream(path))) {
            file.skipNBytes(positionInFile);
            file.readFully(chunk, filled, length);
        }
        positionInFile += length;
        if (positionInFile == size) {
            Files.delete(path);
            unread.removeFirst();
            positionInFile = 0;
        }
        return length;
    }

    synchronized void delete() throws IOException {
        PortableFiles.deleteTree(folder); // without a sync: the next start deletes what is left
    }
}
