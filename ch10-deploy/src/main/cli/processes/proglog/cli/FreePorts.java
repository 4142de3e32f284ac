package proglog.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Finds free ports on 127.0.0.1 for servers whose address must be known before they start.
/// Thread-safe.
///
/// The ports lie below the range from which operating systems assign ports, so that no other
/// program gets one before the server starts, or while it is restarted.
public final class FreePorts {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int FROM = 10_000;
    private static final int TO = 32_000;

    private FreePorts() {}

    /// `count` consecutive ports that are free now.
    public static List<Integer> row(int count) {
        while (true) {
            int first = RandomGenerator.getDefault().nextInt(FROM, TO - count);
            List<Integer> row = IntStream.range(first, first + count).boxed().toList();
            if (row.stream().allMatch(FreePorts::isFree)) {
                return row;
            }
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, LOOPBACK)) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }
}
