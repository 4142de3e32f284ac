package proglog.consensus;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.HashMap;
import java.util.Map;
import proglog.Bytes;
import proglog.OffsetRange;

/// Gives each command and each part of a snapshot to the log or to its [LogExtension].
record ExtendedMachine(StateMachine<OffsetRange> log, LogExtension extension)
        implements StateMachine<OffsetRange> {

    ExtendedMachine {
        if (log instanceof LogStateMachine machine) {
            machine.ageLimits.use(extension);
        }
    }

    private boolean isOfExtension(Bytes command) {
        return !command.isEmpty() && extension.owns(command.byteAt(0));
    }

    @Override
    public OffsetRange apply(long index, Bytes command) {
        if (isOfExtension(command)) {
            extension.apply(index, command);
            return new OffsetRange(0, 0);
        }
        OffsetRange offsets = log.apply(index, command);
        if (!offsets.isEmpty()) {
            extension.applied(index, command, offsets);
        }
        return offsets;
    }

    @Override
    public Measure measure(Bytes command) {
        return isOfExtension(command) ? Measure.NOTHING : log.measure(command);
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(target);
        for (Map.Entry<Byte, byte[]> section : extension.snapshot().entrySet()) {
            if (section.getValue().length > 0) {
                out.writeByte(section.getKey());
                out.writeInt(section.getValue().length);
                out.write(section.getValue());
            }
        }
        out.flush();
        log.snapshot(target);
    }

    @Override
    public void restore(InputStream source) throws IOException {
        PushbackInputStream rest = new PushbackInputStream(source);
        DataInputStream in = new DataInputStream(rest);
        Map<Byte, byte[]> sections = new HashMap<>();
        byte kind = in.readByte();
        for (; extension.owns(kind); kind = in.readByte()) {
            sections.put(kind, in.readNBytes(in.readInt()));
        }
        rest.unread(kind);
        extension.restore(sections);
        log.restore(rest);
    }
}
