package proglog.course;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/// Appends to a cluster, whichever server leads it. For one thread at a time.
public interface Client extends Closeable {

    /// Appends `values`, one or more, at consecutive offsets, and returns the first offset. When it
    /// throws, the values may have been stored.
    long append(List<byte[]> values) throws IOException, InterruptedException;

    /// Shuts down every channel that this client has opened.
    @Override
    void close();
}
