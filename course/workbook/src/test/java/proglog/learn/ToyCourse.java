package proglog.learn;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// A course of one chapter, for [ToyStages], and a reader who types commands.
final class ToyCourse {

    final Course course;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private ToyCourse(Path root) {
        this.course = new Course(root, root);
    }

    static ToyCourse in(Path root) throws IOException {
        ToyCourse toy = new ToyCourse(root);
        toy.write("pom.xml", "");
        toy.write("tools/launcher/test.flags", "-XX:TieredStopAtLevel=1\n-XX:+UseSerialGC\n");
        toy.write("ch03-toy/pom.xml", "");
        toy.write("course/workbook/pom.xml", "");
        toy.write("course/workbook/src/Nothing.java", "");
        toy.isBuilt("course/workbook");
        return toy;
    }

    private static List<Path> ours() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    void isBuilt(String module) throws IOException {
        write(
                module + "/target/test.classpath",
                ours().stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)));
        Path built = write(module + "/target/built", "");
        Files.setLastModifiedTime(
                built, FileTime.fromMillis(Files.getLastModifiedTime(built).toMillis() + 60_000));
    }

    Path write(String file, String text) throws IOException {
        Path path = course.root().resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text);
    }

    String read(String file) throws IOException {
        return Files.readString(course.root().resolve(file));
    }

    /// Types `./learn ...`; the exit code and all that was printed.
    String learn(String... words) {
        printed.reset();
        try (PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            int code = Main.run(course, List.of(words), out, out);
            return code + "\n" + printed.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }
}
