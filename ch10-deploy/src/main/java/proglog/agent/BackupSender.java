package proglog.agent;

import com.google.protobuf.UnsafeByteOperations;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.agent.v1.BackupEnds;
import proglog.agent.v1.BackupResponse;
import proglog.agent.v1.FileBegins;
import proglog.consensus.jraft.snapshots.SnapshotCheck;
import proglog.topics.Moment;

/// Sends the parts of one backup, and counts its files. It verifies each snapshot that it reads,
/// because an older client does not. Not thread-safe.
final class BackupSender {

    private static final int CHUNK_BYTES = 256 * 1024;

    private final FlowControlledResponses<BackupResponse> responses;
    private final Duration quiet;
    private Deadline nextSign;
    private int files;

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

    /// Sends the snapshot of the log `id`, each file under the name that `inBackup` gives it.
    void send(Moment moment, long id, UnaryOperator<String> inBackup) throws IOException {
        SnapshotCheck check = new SnapshotCheck();
        for (Map.Entry<String, Long> file : moment.open(id).entrySet()) {
            begin(inBackup.apply(file.getKey()), file.getValue());
            check.read(
                    file.getKey(),
                    file.getValue(),
                    new ChunkStream(new SentFile(file.getValue(), moment)));
        }
        var _ = check.finish();
    }

    /// Sends each chunk of a file when the check asks for it.
    private final class SentFile implements ChunkStream.Source {

        private final long size;
        private final Moment moment;
        private long position;

        SentFile(long size, Moment moment) {
            this.size = size;
            this.moment = moment;
        }

        @Override
        public ByteBuffer next() throws IOException {
            ByteBuffer chunk = moment.read((int) Math.min(size - position, CHUNK_BYTES));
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

    private void send(BackupResponse part) throws InterruptedIOException {
        try {
            responses.send(part);
        } catch (InterruptedException ended) {
            throw new InterruptedIOException(ended.getMessage());
        }
    }

    /// Ends the backup.
    void complete() throws InterruptedIOException {
        send(
                BackupResponse.newBuilder()
                        .setEnd(BackupEnds.newBuilder().setFiles(files).setIsOneMoment(true))
                        .build());
        responses.complete();
    }
}
