package proglog;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Finds free ports of 127.0.0.1, for servers whose address must be known before they start.
/// Thread-safe.
///
/// The ports lie below the range from which operating systems assign ports, so that no other
/// program gets one before the server starts, or while it is restarted. JVMs that run side by side
/// can be numbered by the system property `proglog.ports.share`: each then keeps to its own tenth
/// of them.
public final class FreePorts {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int FROM = 10_000;
    private static final int TO = 32_000;
    private static final int SHARES = 10;

    // A port is reused as late as possible: its server may not have started yet, or others may
    // still try to reach its last one.
    private static final AtomicInteger tried =
            new AtomicInteger(RandomGenerator.getDefault().nextInt(TO - FROM));

    private FreePorts() {}

    /// A port that is free now.
    public static int any() {
        return row(1).getFirst();
    }

    /// `count` consecutive ports that are free now.
    public static List<Integer> row(int count) {
        Integer number = Integer.getInteger("proglog.ports.share");
        if (number == null) {
            return row(count, FROM, TO);
        }
        int share = (TO - FROM) / SHARES;
        int from = FROM + Math.floorMod(number, SHARES) * share;
        return row(count, from, from + share);
    }

    /// The same within `[from, to)`. Throws an `IllegalStateException` if it finds none.
    public static synchronized List<Integer> row(int count, int from, int to) {
        for (int attempt = 0; attempt < to - from; attempt++) {
            int first = from + Math.floorMod(tried.getAndIncrement(), to - from);
            List<Integer> row = IntStream.range(first, first + count).boxed().toList();
            if (first + count <= to && row.stream().allMatch(FreePorts::isFree)) {
                tried.addAndGet(count - 1);
                return row;
            }
        }
        throw new IllegalStateException(
                "found no row of %s free ports of 127.0.0.1 in [%s, %s)"
                        .formatted(count, from, to));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, LOOPBACK)) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }
}
