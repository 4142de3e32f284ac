package proglog.learn;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/// One line on a terminal that says how far a long check has come. Closing it erases the line.
record CheckTicker(PrintStream out, boolean isTerminal)
        implements TestProcess.Watcher, AutoCloseable {

    private static final String ERASE = "\r" + " ".repeat(40) + "\r";

    @Override
    public void see(Duration elapsed, List<String> results) {
        long passed = results.stream().filter(line -> line.startsWith("ok\t")).count();
        show("\rchecking: %s passed in %s s ...".formatted(passed, elapsed.toSeconds()));
    }

    @Override
    public void close() {
        show(ERASE);
    }

    private void show(String text) {
        if (isTerminal) {
            out.print(text);
            out.flush();
        }
    }
}
