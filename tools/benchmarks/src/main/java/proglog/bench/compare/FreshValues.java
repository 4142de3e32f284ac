package proglog.bench.compare;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import proglog.bench.Workload;

/// Values that neither repeat nor compress, each in an array of its own, as an application's are.
/// For many threads.
final class FreshValues implements Supplier<byte[]> {

    private static final int NOISE_BYTES = 4 * 1024 * 1024; // beyond any batch or window

    private final int bytes;
    private final byte[] noise;
    private final AtomicLong count = new AtomicLong();

    FreshValues(int bytes) {
        this.bytes = bytes;
        this.noise = Workload.noise(NOISE_BYTES + bytes);
    }

    @Override
    public byte[] get() {
        long number = count.getAndIncrement();
        int at = (int) (number * bytes % NOISE_BYTES);
        byte[] value = Arrays.copyOfRange(noise, at, at + bytes);
        ByteBuffer view = ByteBuffer.wrap(value);
        view.putLong(0, view.getLong(0) ^ number);
        return value;
    }
}
