package proglog.loadbalance;

import java.util.ArrayList;
import java.util.List;
import proglog.Bytes;

/// The values of a batch, in few objects. Not thread-safe.
///
/// A full buffer has a hundred thousand small values and more. With two objects for each, the
/// garbage collector would take more time than the producer, so they are copied into larger arrays.
final class PackedValues {

    private static final int RUN = 256;
    private static final int SMALL_BYTES = 512;

    private final List<Run> runs = new ArrayList<>();
    private final List<Bytes> small = new ArrayList<>(); // the last values
    private int smallBytes;
    private int count;

    /// Values that follow each other in `bytes`.
    private static final class Run {

        private final Bytes bytes;
        private final int[] lengths;

        Run(Bytes bytes, int... lengths) {
            this.bytes = bytes;
            this.lengths = lengths;
        }
    }

    void add(Bytes value) {
        count++;
        if (value.length() > SMALL_BYTES) {
            pack();
            runs.add(new Run(value, value.length()));
            return;
        }
        small.add(value);
        smallBytes += value.length();
        if (small.size() == RUN) {
            pack();
        }
    }

    private void pack() {
        if (small.isEmpty()) {
            return;
        }
        byte[] bytes = new byte[smallBytes];
        int[] lengths = new int[small.size()];
        for (int i = 0, at = 0; i < lengths.length; at += lengths[i++]) {
            small.get(i).copyTo(bytes, at);
            lengths[i] = small.get(i).length();
        }
        runs.add(new Run(Bytes.wrap(bytes), lengths));
        small.clear();
        smallBytes = 0;
    }

    int size() {
        return count;
    }

    /// All values, in order.
    List<Bytes> toList() {
        List<Bytes> values = new ArrayList<>(count);
        for (Run run : runs) {
            int at = 0;
            for (int length : run.lengths) {
                values.add(run.bytes.slice(at, length));
                at += length;
            }
        }
        values.addAll(small);
        return values;
    }
}
