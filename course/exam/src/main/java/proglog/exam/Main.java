package proglog.exam;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Runs the exam of the [Plan] in the file that its argument names.
///
/// Exit codes: 0 passed, 1 failed, 2 the exam cannot go on, 3 passed with an incomplete scorecard.
/// For the last two, a line says why.
final class Main {

    private Main() {}

    static void main(String[] arguments) throws InterruptedException {
        Logger.getLogger("").setLevel(Level.OFF); // gRPC reports each connection that a fault ends
        PrintStream out = System.out;
        PrintStream errors = System.err;
        // Ctrl-C also ends the nodes, and that must not be told as their failure.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            out.close();
                            errors.close();
                        }));
        Thread.ofPlatform().daemon().name("learn-watch").start(Main::endWithLearn);
        try {
            System.exit(
                    switch (new Exam(Plan.read(Path.of(arguments[0])), out).run()) {
                        case PASSED -> 0;
                        case FAILED -> 1;
                        case INCOMPLETE -> 3;
                    });
        } catch (IOException | IllegalStateException failure) {
            errors.println("learn: the exam cannot go on: " + failure.getMessage());
            System.exit(2);
        }
    }

    // The system closes this pipe when ./learn ends, even by kill -9.
    private static void endWithLearn() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException failure) {
            System.err.println("learn: " + failure);
        }
        System.exit(2);
    }
}
