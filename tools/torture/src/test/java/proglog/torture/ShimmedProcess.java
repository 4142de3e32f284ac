package proglog.torture;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Scanner;

/// A process under the shim: for each line of input it makes the call that the line names, and
/// prints the time, the outcome and the duration.
final class ShimmedProcess {

    private ShimmedProcess() {}

    /// Uses the file named by the first argument.
    public static void main(String... arguments) throws IOException {
        Scanner lines = new Scanner(System.in, UTF_8);
        Path path = Path.of(arguments[0]);
        try (FileChannel file =
                FileChannel.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            while (lines.hasNextLine()) {
                String call = lines.nextLine();
                long before = System.nanoTime();
                String outcome = "done";
                try {
                    make(call, file, path);
                } catch (IOException failure) {
                    outcome = "failed";
                }
                long millis = Duration.ofNanos(System.nanoTime() - before).toMillis();
                System.out.printf("%s %s %s%n", Instant.now().getEpochSecond(), outcome, millis);
            }
        }
    }

    private static void make(String call, FileChannel file, Path path) throws IOException {
        switch (call) {
            case "read" -> file.read(ByteBuffer.allocate(1), 0);
            case "write" -> file.write(ByteBuffer.allocate(1), 0);
            case "open" -> FileChannel.open(path).close();
            case "connect" -> SocketChannel.open().close();
            default -> file.force(false);
        }
    }
}
