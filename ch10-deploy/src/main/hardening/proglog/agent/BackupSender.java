package proglog.agent;

import com.google.protobuf.UnsafeByteOperations;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.agent.v1.BackupEnds;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;
import proglog.consensus.jraft.NodeFiles;
import proglog.consensus.jraft.SnapshotCheck;
import proglog.named.Moment;

/// Sends the parts of one backup, and counts its files. It verifies each snapshot that it reads,
/// because an older client does not. Not thread-safe.
final class BackupSender {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final FlowControlledResponses<BackupResponse> responses;
    private final Duration quiet;
    private Deadline nextSign;
    private int files;

    private interface Content {

        /// Up to `limit` bytes of the file `name` from `position` on, which follow the last ones.
        ByteBuffer read(String name, long position, int limit) throws IOException;
    }

    /// @param quiet the least time between two signs of progress
    BackupSender(FlowControlledResponses<BackupResponse> responses, Duration quiet) {
        this.responses = responses;
        this.quiet = quiet;
        this.nextSign = Deadline.after(quiet);
    }

    /// Sends an empty part if one is due, because a client gives a silent node up.
    void showProgress() {
        if (!nextSign.hasPassed()) {
            return;
        }
        try {
            send(BackupResponse.getDefaultInstance());
        } catch (InterruptedIOException ended) {
            throw new LogUnavailableException("the client has given the backup up", ended);
        }
        nextSign = Deadline.after(quiet);
    }

    /// Sends the snapshot that is linked in `folder`.
    void send(Path folder) throws IOException {
        send(
                NodeFiles.sizesToCopy(folder),
                name -> name,
                (name, position, limit) -> {
                    ByteBuffer chunk = ByteBuffer.allocate(limit);
                    try (FileChannel file = FileChannel.open(folder.resolve(name))) {
                        var _ = file.read(chunk, position);
                    }
                    return chunk.flip();
                });
    }

    /// Sends the snapshot of the log `id`, each file under the name that `inBackup` gives it.
    void send(Moment moment, long id, UnaryOperator<String> inBackup) throws IOException {
        send(moment.open(id), inBackup, (_, _, limit) -> moment.read(limit));
    }

    private void send(Map<String, Long> sizes, UnaryOperator<String> inBackup, Content content)
            throws IOException {
        SnapshotCheck check = new SnapshotCheck();
        for (Map.Entry<String, Long> file : sizes.entrySet()) {
            begin(inBackup.apply(file.getKey()), file.getValue());
            check.read(
                    file.getKey(),
                    file.getValue(),
                    new ChunkStream(new SentFile(file.getKey(), file.getValue(), content)));
        }
        var _ = check.finish();
    }

    /// Sends each chunk of a file when the check asks for it.
    private final class SentFile implements ChunkStream.Source {

        private final String name;
        private final long size;
        private final Content content;
        private long position;

        SentFile(String name, long size, Content content) {
            this.name = name;
            this.size = size;
            this.content = content;
        }

        @Override
        public ByteBuffer next() throws IOException {
            ByteBuffer chunk =
                    content.read(name, position, (int) Math.min(size - position, CHUNK_BYTES));
            if (!chunk.hasRemaining()) {
                throw new EOFException("a file has become shorter");
            }
            position += chunk.remaining();
            send(
                    BackupResponse.newBuilder()
                            .setContent(UnsafeByteOperations.unsafeWrap(chunk.duplicate()))
                            .build());
            return chunk;
        }
    }

    /// Begins a file, whose content the caller sends.
    void begin(String name, long size) throws InterruptedIOException {
        files++;
        send(
                BackupResponse.newBuilder()
                        .setFile(FileBegins.newBuilder().setName(name).setSize(size))
                        .build());
    }

    /// Sends a part as it is.
    void send(BackupResponse part) throws InterruptedIOException {
        try {
            responses.send(part);
        } catch (InterruptedException ended) {
            throw new InterruptedIOException(ended.getMessage());
        }
    }

    /// Ends the backup.
    void complete(boolean isOneMoment) throws InterruptedIOException {
        send(
                BackupResponse.newBuilder()
                        .setEnd(BackupEnds.newBuilder().setFiles(files).setIsOneMoment(isOneMoment))
                        .build());
        responses.complete();
    }
}
