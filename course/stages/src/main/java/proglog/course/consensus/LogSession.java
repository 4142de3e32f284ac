package proglog.course.consensus;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A client's session with a replicated log. No method blocks.
public interface LogSession {

    /// Appends `values`, one or more, and completes with the first offset.
    CompletableFuture<Long> append(List<byte[]> values);

    /// Completes with the offset after the last record.
    CompletableFuture<Long> end();
}
