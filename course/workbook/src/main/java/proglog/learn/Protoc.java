package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Makes Java from a reader's proto files, with the programs that the build has downloaded. Maven
/// would take ten seconds for it. Immutable.
record Protoc(CourseLibrary library) {

    /// What the names of the Java files begin with.
    static final String FOLDER = "target/generated-sources/";

    /// The two programs for this machine, as dependencies of a POM below the root's.
    static List<String> dependencies() {
        String more = "<type>exe</type><classifier>%s</classifier>".formatted(platform());
        return List.of(
                Maven.dependency("com.google.protobuf", "protoc", "${protobuf.version}", more),
                Maven.dependency(
                        "io.grpc", "protoc-gen-grpc-java", "${grpc.protoc-gen.version}", more));
    }

    // As the programs' makers call it. Windows runs programs for x86 on ARM, too.
    private static String platform() {
        String system = System.getProperty("os.name", "");
        String processor =
                switch (System.getProperty("os.arch", "")) {
                    case "aarch64" -> "aarch_64";
                    case "ppc64le" -> "ppcle_64";
                    case "s390x" -> "s390_64";
                    default -> "x86_64";
                };
        if (system.startsWith("Windows")) {
            return "windows-x86_64";
        }
        return (system.startsWith("Mac") ? "osx-" : "linux-") + processor;
    }

    /// The Java files for `protos`, which may import `imported`; `scratch` is emptied and written
    /// to.
    ProjectFiles generate(ProjectFiles protos, ProjectFiles imported, Path scratch) {
        if (protos.texts().isEmpty()) {
            return ProjectFiles.NONE;
        }
        try {
            Path folder = Folders.emptied(scratch);
            Path java = Files.createDirectory(folder.resolve("java"));
            List<String> command = new ArrayList<>();
            command.add(program("com/google/protobuf/protoc", "protobuf.version", folder));
            command.add(
                    "--plugin=protoc-gen-grpc-java="
                            + program(
                                    "io/grpc/protoc-gen-grpc-java",
                                    "grpc.protoc-gen.version",
                                    folder));
            command.addAll(List.of("--java_out=java", "--grpc-java_out=@generated=omit:java"));
            command.add("--proto_path=" + ProjectFiles.PROTO);
            imported.with(protos).writeTo(folder);
            command.addAll(protos.texts().keySet());
            run(command, folder);
            return ProjectFiles.read(java, FOLDER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // A copy, because Maven keeps the program as a file that cannot be run.
    private String program(String artifact, String versionProperty, Path folder)
            throws IOException {
        String version =
                new TestSettings(library.root(), library.root())
                        .property(versionProperty)
                        .orElseThrow();
        Path kept = library.repository().resolve(artifact).resolve(version);
        try (Stream<Path> files = Files.list(kept)) {
            Path program =
                    files.filter(file -> file.toString().endsWith(".exe"))
                            .max(Comparator.comparing(Protoc::isForThisMachine))
                            .orElseThrow(() -> new IOException("no program in " + kept));
            Path copy = Files.copy(program, folder.resolve(String.valueOf(program.getFileName())));
            if (!copy.toFile().setExecutable(true)) {
                throw new IOException("cannot make %s executable".formatted(copy));
            }
            return copy.toString();
        }
    }

    // A container or WSL may share the repository with its host, which has fetched its own
    // programs.
    private static boolean isForThisMachine(Path program) {
        return program.toString().endsWith(platform() + ".exe");
    }

    private static void run(List<String> command, Path folder) throws IOException {
        Path said = folder.resolve("said.txt");
        Process protoc =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start();
        try {
            if (!protoc.waitFor(1, TimeUnit.MINUTES) || protoc.exitValue() != 0) {
                throw new NotCompiledException(ProjectFiles.PROTO, Chapter.read(said).strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while protoc ran", e);
        } finally {
            protoc.destroyForcibly();
        }
    }
}
