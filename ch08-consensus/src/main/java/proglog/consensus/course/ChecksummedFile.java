package proglog.consensus.course;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.storage.DurableFiles;

/// A small file that is replaced as a whole: its content, and the CRC32C of that. Immutable.
record ChecksummedFile(Path path) {

    /// Returns when the new content is on the disk. After a crash before that, the file has the old
    /// content or the new one.
    void write(byte[] content) throws IOException {
        byte[] bytes = new byte[Long.BYTES + content.length];
        ByteBuffer.wrap(bytes).putLong(checksum(content)).put(content);
        DurableFiles.replace(path, bytes);
    }

    /// The content; empty if the file was never written.
    Optional<ByteBuffer> read() throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        Bytes file = Bytes.wrap(Files.readAllBytes(path));
        if (file.length() < Long.BYTES) {
            throw new CorruptLogException(path + " ends too early");
        }
        Bytes content = file.slice(Long.BYTES, file.length() - Long.BYTES);
        if (file.asByteBuffer().getLong() != checksum(content.toByteArray())) {
            throw new CorruptLogException(path + " does not match its checksum");
        }
        return Optional.of(content.asByteBuffer());
    }

    private static long checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return crc.getValue();
    }
}
