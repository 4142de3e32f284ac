package proglog.cli.dev;

import java.io.PrintWriter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import proglog.kafka.faults.Strike;

/// Prints each fault that strikes, and once what such a fault means. Thread-safe.
final class StrikeLines implements Consumer<Strike> {

    private final PrintWriter out;
    private final Set<String> explained = ConcurrentHashMap.newKeySet();

    StrikeLines(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void accept(Strike strike) {
        boolean isNew = !strike.meaning().isEmpty() && explained.add(strike.meaning());
        out.printf("proglog: %s%s%n", strike.what(), isNew ? ". " + strike.meaning() : "");
        out.flush();
    }
}
