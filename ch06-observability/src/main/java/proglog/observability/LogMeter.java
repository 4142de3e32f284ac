package proglog.observability;

import java.util.List;
import proglog.Bytes;

/// Takes the measurements of a [MeteredLog]. It is called on the path of appends and reads, by many
/// threads, and must not block.
public interface LogMeter {

    /// `values` were appended, which took `nanos`.
    void appended(List<Bytes> values, long nanos);

    /// So many records were read, with so many bytes together.
    void read(long records, long bytes);

    /// The `operation` append, read or follow has failed.
    void failed(String operation, RuntimeException failure);

    /// A cursor was opened.
    void cursorOpened();

    /// A cursor was closed.
    void cursorClosed();
}
