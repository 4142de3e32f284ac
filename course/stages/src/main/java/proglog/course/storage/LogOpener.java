package proglog.course.storage;

import java.io.IOException;
import java.nio.file.Path;
import proglog.course.Log;

/// Opens a log in files, as `FileLog::open` does.
@FunctionalInterface
public interface LogOpener {

    Log open(Path folder, int segmentBytes) throws IOException;
}
