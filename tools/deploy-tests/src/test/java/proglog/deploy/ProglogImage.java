package proglog.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The image of a node, built once for all tests from what Maven has just packaged; no registry is
/// asked.
final class ProglogImage {

    private static final String TAG = "proglog:under-test";
    private static final String NEXT = "proglog:under-test-next";
    private static final String AGAIN = "proglog:under-test-again";

    private ProglogImage() {}

    /// Its name.
    static String name() {
        return Built.NAME;
    }

    /// The image to upgrade to: `PROGLOG_NEXT_IMAGE`, or another name of the same one.
    static String next() {
        String next = System.getenv("PROGLOG_NEXT_IMAGE");
        if (next != null) {
            return next;
        }
        Program.run(List.of("docker", "tag", name(), NEXT));
        return NEXT;
    }

    /// A second image from the same jars, built without the first one's layers and without Java's
    /// cache.
    static String again() {
        String context = Path.of("target", "image-again").toAbsolutePath().toString();
        build(AGAIN, "--again", "--stage", "jars", "--context", context);
        return AGAIN;
    }

    // Another test process may build the same image; it then finds every layer.
    private static void build(String tag, String... more) {
        List<String> command = new ArrayList<>();
        command.add(Repository.CHAPTER.resolve("image").toString());
        command.addAll(List.of("--built", "--own-base", "-t", tag));
        command.addAll(List.of(more));
        try (FileChannel file =
                        FileChannel.open(
                                Files.createDirectories(Path.of("target")).resolve("image.lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            Program.run(command);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static final class Built {

        static final String NAME =
                Optional.ofNullable(System.getenv("PROGLOG_IMAGE")).orElseGet(Built::build);

        static String build() {
            ProglogImage.build(TAG);
            return TAG;
        }
    }
}
