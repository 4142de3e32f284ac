package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import proglog.launcher.Turn;

/// Compiles a reader's project without Maven, so that a check answers in seconds. For one thread
/// only.
///
/// Classes go into a folder that is named after their sources and the library. So what has not
/// changed is not compiled again, and a program that still runs keeps its classes.
///
/// @param target the folder of those folders
record ProjectCompiler(CourseLibrary library, Path target, Compilation compilation)
        implements AutoCloseable {

    private static final String DONE = "compiled";

    static ProjectCompiler open(CourseLibrary library, Path target) {
        return new ProjectCompiler(library, target, Compilation.on(library.classPath()));
    }

    @Override
    public void close() {
        compilation.close();
    }

    /// Compiles `files` on `below`, and returns the folders of their classes.
    List<Path> compile(ProjectFiles files, ClassPath below) {
        ProjectFiles protos = files.below(ProjectFiles.PROTO);
        Path generated =
                compiled(
                        "classes-proto-" + protos.with("", library.stamp()).fingerprint(),
                        () ->
                                new Protoc(library)
                                        .generate(
                                                protos,
                                                ProjectFiles.NONE,
                                                target.resolve("protoc")),
                        below);
        ProjectFiles java = files.named(name -> name.endsWith(".java"));
        Path classes = compiled(name(files, below), () -> java, below.behind(List.of(generated)));
        return List.of(classes, generated);
    }

    /// Whether [#compile] would find its result ready.
    boolean hasCompiled(ProjectFiles files, ClassPath below) {
        return isCurrent(target.resolve(name(files, below)));
    }

    // The root is left out, so the classes stay valid if the repository is reached by another path.
    private String name(ProjectFiles files, ClassPath below) {
        return "classes-"
                + files.named(name -> name.endsWith(".java"))
                        .with(files.below(ProjectFiles.PROTO))
                        .with(
                                library.stamp(),
                                below.toString().replace(library.root().toString(), ""))
                        .fingerprint();
    }

    private static boolean isCurrent(Path folder) {
        return Files.exists(folder.resolve(DONE));
    }

    private Path compiled(String name, Supplier<ProjectFiles> sources, ClassPath classPath) {
        Path folder = target.resolve(name);
        try (Turn _ = Turn.take(target, "compilation")) {
            if (isCurrent(folder)) {
                return Folders.used(folder);
            }
            Folders.deleteUnused(target, "classes-");
            ProjectFiles files = sources.get();
            Folders.emptied(folder);
            if (!files.texts().isEmpty()) {
                compilation
                        .movedTo(classPath)
                        .compile(files.texts(), folder)
                        .ifPresent(error -> {
                            throw new NotCompiledException(error.file(), error.inOneLine());
                        });
            }
            Files.writeString(folder.resolve(DONE), library.stamp());
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
