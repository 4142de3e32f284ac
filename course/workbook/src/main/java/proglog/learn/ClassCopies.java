package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import proglog.launcher.HeldFiles;

/// Copies of the repository's directories of classes. A program loads a class when it first needs
/// it, so it runs on copies, which no later build writes to. The caller holds `Turn.toBuild`.
record ClassCopies(Path root) {

    /// `classPath`, with a copy in the place of each directory of the repository.
    ClassPath of(ClassPath classPath) {
        return new ClassPath(
                classPath.entries().stream()
                        .map(entry ->
                                entry.startsWith(root) && Files.isDirectory(entry)
                                        ? of(entry)
                                        : entry)
                        .toList());
    }

    private Path of(Path classes) {
        Path copies = root.resolve(CourseLibrary.MODULE, "target/copies");
        String name = Chapter.name(root, classes).replace('/', '-') + "-";
        Path copy = copies.resolve(name + Folders.stamp(List.of(classes)));
        if (!Files.exists(copy)) {
            Folders.deleteUnused(copies, name);
            Path draft = Folders.made(copies.resolve(name + UUID.randomUUID()));
            Folders.copy(classes, draft);
            try {
                HeldFiles.rename(draft, copy);
            } catch (IOException e) {
                if (!Files.exists(copy)) { // or another path to this repository has made it
                    throw new UncheckedIOException(e);
                }
            }
        }
        return Folders.used(copy);
    }
}
