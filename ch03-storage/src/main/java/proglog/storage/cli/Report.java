package proglog.storage.cli;

import java.nio.file.Path;
import java.util.Optional;

/// Prints the content of a log and the findings while it is verified. Not thread-safe.
interface Report extends LogVisitor {

    /// The output format.
    enum Format {
        text,
        json
    }

    /// Begins the report. `holder` is the process that may have the log open.
    void begin(Path directory, Optional<String> holder);

    /// Ends the report.
    void end(Verification verification);
}
