package proglog.grpc.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/// An output whose failure does not stop a command: it keeps the failure, and drops all that is
/// written afterwards. Not thread-safe.
final class DispensableOutput extends OutputStream {

    private final OutputStream out;
    private Optional<IOException> failure = Optional.empty();

    private interface Step {
        void run() throws IOException;
    }

    DispensableOutput(OutputStream out) {
        this.out = out;
    }

    /// Why a part of the output was dropped, if one was.
    Optional<IOException> failure() {
        return failure;
    }

    @Override
    public void write(int one) {
        attempt(() -> out.write(one));
    }

    @Override
    public void write(byte[] bytes, int start, int length) {
        attempt(() -> out.write(bytes, start, length));
    }

    @Override
    public void flush() {
        attempt(out::flush);
    }

    @Override
    public void close() {
        attempt(out::close);
    }

    private void attempt(Step step) {
        if (failure.isEmpty()) {
            try {
                step.run();
            } catch (IOException lost) {
                failure = Optional.of(lost);
            }
        }
    }
}
