package proglog.grpc.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalInt;
import proglog.Bytes;

/// Prints records, one a line unless a template says otherwise. Not thread-safe.
final class RecordPrinter {

    private static final int BUFFER = 256 * 1024;

    private static final Bytes LINE_FEED = Bytes.utf8("\n");

    private final Layout layout;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER];
    private OptionalInt partition = OptionalInt.empty(); // of the record that is being printed
    private int used; // bytes used in the buffer

    /// Puts the text of a record into a printer.
    private interface Layout {
        void print(ShownRecord record, RecordPrinter printer) throws IOException;
    }

    private RecordPrinter(Layout layout, OutputStream out) {
        this.layout = layout;
        this.out = out;
    }

    RecordPrinter(RecordTemplate template, OutputStream out) {
        this((record, printer) -> printer.fill(template, record), out);
    }

    RecordPrinter(ConsumeOptions.Format format, OutputStream out) {
        this((record, printer) -> printer.line(format, record), out);
    }

    void print(ShownRecord record, OptionalInt itsPartition) throws IOException {
        partition = itsPartition;
        layout.print(record, this);
    }

    private void fill(RecordTemplate template, ShownRecord record) throws IOException {
        for (var part : template.parts()) {
            put(part.apply(record, partition));
        }
    }

    private void line(ConsumeOptions.Format format, ShownRecord record) throws IOException {
        switch (format) {
            case raw -> put(RecordTemplate.visible(record.record().value()));
            case json -> put(RecordJson.encoded(record, partition));
            case readable -> {
                for (Bytes piece : RecordJson.readablePieces(record, partition)) {
                    put(piece);
                }
            }
        }
        put(LINE_FEED);
    }

    private void put(Bytes text) throws IOException {
        if (text.length() > buffer.length - used) {
            write();
        }
        if (text.length() > buffer.length) {
            out.write(text.toByteArray());
        } else {
            text.copyTo(buffer, used);
            used += text.length();
        }
    }

    private void write() throws IOException {
        out.write(buffer, 0, used);
        used = 0;
    }

    /// Writes the buffer to the output.
    void flush() throws IOException {
        write();
        out.flush();
    }
}
