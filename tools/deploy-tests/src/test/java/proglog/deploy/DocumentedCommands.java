package proglog.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Arrays;

/// Commands of a page of the documentation.
final class DocumentedCommands {

    private DocumentedCommands() {}

    /// The block in `document` that contains `part`.
    static String in(String document, String part) {
        try {
            return Arrays.stream(Files.readString(Repository.ROOT.resolve(document)).split("```"))
                    .filter(block -> block.contains(part))
                    .findFirst()
                    .orElseThrow()
                    .replaceFirst("text", "");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
