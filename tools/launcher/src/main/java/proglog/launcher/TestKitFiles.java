package proglog.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/// Gives `proglog-kafka-test` the flags and the class path with which `./proglog dev` runs. The
/// kit's build runs this file from its source.
final class TestKitFiles {

    private TestKitFiles() {}

    /// Takes the checkout, and the directory with the node's jars. Adds the files of flags to that
    /// directory, and the file `files`: a CRC-32 and a name on each line, in the command's order.
    public static void main(String[] args) throws IOException {
        Path node = Path.of(args[1]);
        List<Path> files = new ArrayList<>();
        for (Path flags : Jvm.devFlags(Path.of(args[0]))) {
            files.add(Files.copy(flags, node.resolve(flags.getFileName())));
        }
        Jvm.jars(node).forEach(jar -> files.add(Path.of(jar)));

        List<String> lines = new ArrayList<>();
        for (Path file : files) {
            CRC32 checksum = new CRC32();
            checksum.update(Files.readAllBytes(file));
            lines.add(checksum.getValue() + " " + file.getFileName());
        }
        Files.writeString(node.resolve("files"), String.join("\n", lines));
    }
}
