package proglog.bench;

import java.util.logging.Level;
import java.util.logging.Logger;

/// Configures logging: standard output is for results.
public final class Logging {

    // A strong reference: otherwise the logger is collected and loses its level.
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private Logging() {}

    /// Must be called before the first log statement.
    public static void toStandardError() {
        System.setProperty("logback.configurationFile", "proglog/bench/logback.xml");
        GRPC.setLevel(Level.SEVERE); // measurements close clients while calls are open
    }
}
