package proglog.learn;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/// The `mine` directories of the releases. In each, the release's solutions stand for a reader's.
public final class ReleasedStarters {

    static final String FIRST = "81fc90d";
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Path ARCHIVES = Path.of("src/test/resources/proglog/learn");

    private ReleasedStarters() {}

    /// Pins today's files as the release that the argument names. Run it in `tools/checks`.
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException("expected one argument, the name of the release");
        }
        Fingerprints released = Fingerprints.read(ROOT.resolve(Fingerprints.RELEASED));
        try (FileSystem zip =
                FileSystems.newFileSystem(archive(arguments[0]), Map.of("create", "true"))) {
            for (Chapter chapter : new Course(ROOT, ROOT).modules()) {
                for (Source file : chapter.references()) {
                    Path entry = zip.getPath(chapter.called(file.name()));
                    Files.createDirectories(entry.getParent());
                    Files.writeString(entry, file.text());
                    released = released.with(file.name(), file.members().all());
                }
            }
        }
        released.write(ROOT.resolve(Fingerprints.RELEASED));
    }

    /// Their names.
    public static List<String> releases() {
        return Folders.list(ARCHIVES).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.startsWith("mine-"))
                .map(name -> name.replaceAll("^mine-|\\.zip$", ""))
                .toList();
    }

    /// Writes the directories of `release` into `home`, as they are.
    static Workbook extract(String release, Path home) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive(release))) {
            Folders.copy(zip.getPath("/"), home);
        }
        return new Workbook(new Course(ROOT, home), InstantSource.system());
    }

    /// The same, followed by the `./learn update` that the renamed classes of the first release
    /// need.
    public static void install(String release, Path home) throws IOException {
        Workbook workbook = extract(release, home);
        if (release.equals(FIRST)) {
            UpdateCommand update =
                    new UpdateCommand(workbook, new PrintStream(OutputStream.nullOutputStream()));
            workbook.course().modules().forEach(update::run);
        }
    }

    private static Path archive(String release) {
        return ARCHIVES.resolve("mine-" + release + ".zip");
    }
}
