package proglog.consensus.jraft.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// The name of a segment's store in a snapshot. Immutable.
public record StoreName(String name) {

    private static final String PATTERN = "0\\d{19}\\.store";
    private static final int DIGITS = 20;

    /// The stores among `names`, oldest first.
    public static List<StoreName> among(Collection<String> names) {
        return names.stream().filter(StoreName::isOne).sorted().map(StoreName::new).toList();
    }

    /// The stores in `folder`, oldest first.
    public static List<StoreName> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return among(files.map(file -> String.valueOf(file.getFileName())).toList());
        }
    }

    public static boolean isOne(String name) {
        return name.matches(PATTERN);
    }

    /// The index of the first entry.
    public long base() {
        return Long.parseUnsignedLong(name.substring(0, DIGITS));
    }

    /// The name of the segment's other file.
    public String index() {
        return name.substring(0, DIGITS) + ".index";
    }
}
