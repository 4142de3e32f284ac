package mylog.consensus;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.course.Log;

/// Commands and snapshots are text, with a line of Base64 for each value. Values are appended one
/// by one, and a snapshot is never held in memory.
public final class LogMachine implements StateMachine<Long> {

    private final Log log;
    private long applied;

    public LogMachine(Log log) {
        this.log = log;
    }

    public static Bytes command(List<byte[]> values) {
        return Bytes.utf8(values.stream().map(LogMachine::line).collect(Collectors.joining()));
    }

    private static String line(byte[] value) {
        return Base64.getEncoder().encodeToString(value) + "\n";
    }

    @Override
    public Long apply(long index, Bytes command) {
        long first = applied;
        take(command.toUtf8().lines());
        return first;
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        for (long offset = 0; offset < applied; offset++) {
            target.write(line(log.read(offset).orElseThrow()).getBytes(US_ASCII));
        }
    }

    @Override
    public void restore(InputStream source) {
        applied = 0;
        take(new BufferedReader(new InputStreamReader(source, US_ASCII)).lines());
    }

    private void take(Stream<String> lines) {
        lines.forEachOrdered(line -> {
            try {
                if (applied++ == log.end()) {
                    log.append(Base64.getDecoder().decode(line));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
