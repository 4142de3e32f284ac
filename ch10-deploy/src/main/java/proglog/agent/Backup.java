package proglog.agent;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import proglog.CommitLogException;
import proglog.agent.v1.BackupResponse;
import proglog.grpc.Reasons;

/// Writes a backup of a running cluster, and checks one. Every entry is checked as it arrives, so a
/// backup that was written can be restored.
public final class Backup {

    private Backup() {}

    /// Requests a backup from the node behind `channel` and writes it to `file`, with gzip if its
    /// name ends in `.gz`. The file gets its name once it is complete, checked and synced. Returns
    /// a one-line summary.
    public static String write(Channel channel, Path file) throws IOException {
        try (BackupWriter writer = BackupWriter.create(file)) {
            return summary(
                    receive(channel, writer),
                    file.toString(),
                    BackupWriter.compresses(file) ? ", compressed to " + Files.size(file) : "");
        }
    }

    /// Writes a backup to a stream, which stays open. After a failure the stream lacks the end of a
    /// backup, so nothing accepts it.
    public static String write(Channel channel, OutputStream target) throws IOException {
        try (BackupWriter writer = BackupWriter.to(target)) {
            return summary(receive(channel, writer), "the backup", "");
        }
    }

    /// Reads all of `source`, and fails unless it can be restored. Returns a one-line summary.
    public static String verify(BackupSource source) throws IOException {
        return "%s can be restored: it has %s".formatted(source.name(), BackupCheck.verify(source));
    }

    private static BackupFile.Content receive(Channel channel, BackupWriter writer)
            throws IOException {
        BackupContents check = new BackupContents();
        BackupParts parts = BackupParts.request(channel);
        try (parts) {
            BackupResponse part = parts.next();
            for (; !part.hasEnd(); part = parts.next()) {
                if (!part.hasFile()) {
                    throw new IOException("a file is longer than its declared size");
                }
                String name = part.getFile().getName();
                writer.beginFile(name, part.getFile().getSize());
                check.read(name, part.getFile().getSize(), parts.content(writer));
            }
            var _ = check.finish();
            return writer.complete(part.getEnd().getFiles());
        } catch (CommitLogException damage) {
            throw new IOException("no backup: " + BackupService.advice(damage), damage);
        } catch (StatusRuntimeException failure) {
            throw new IOException(
                    "no backup: " + reason(parts.node(), failure.getStatus()), failure);
        }
    }

    private static String reason(String node, Status status) {
        // A status that the node has sent has no cause.
        if (status.getCode() != Status.Code.UNAVAILABLE && status.getCause() == null) {
            return Reasons.of(status);
        }
        return ("asked %s, but %s; check that the node runs and reaches a majority, or ask"
                        + " another node")
                .formatted(node, Reasons.of(status));
    }

    private static String summary(BackupFile.Content content, String target, String compression) {
        return "wrote %s: %s files, %s bytes%s"
                .formatted(target, content.files(), content.bytes(), compression);
    }
}
