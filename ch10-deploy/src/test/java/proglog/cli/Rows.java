package proglog.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Consumer;

/// Printed tables as lines with a `|` between the columns, so that no test depends on their widths.
public final class Rows {

    private Rows() {}

    public static List<String> of(Consumer<PrintWriter> printer) {
        StringWriter text = new StringWriter();
        printer.accept(new PrintWriter(text));
        return of(text.toString());
    }

    static List<String> of(String printed) {
        return printed.lines().map(row -> row.replaceAll("  +", "|")).toList();
    }
}
