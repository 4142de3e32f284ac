package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Makes Java from a reader's proto files, with the programs that the build has downloaded. Maven
/// would take ten seconds for it. Immutable.
record Protoc(CourseLibrary library) {

    /// The Java files for `protos`; `scratch` is emptied and written to.
    ProjectFiles generate(ProjectFiles protos, Path scratch) {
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
            for (Map.Entry<String, String> proto : protos.texts().entrySet()) {
                Desk.write(folder.resolve(proto.getKey()), proto.getValue());
                command.add(proto.getKey());
            }
            run(command, folder);
            return ProjectFiles.read(java, "target/generated-sources/");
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
                            .findFirst()
                            .orElseThrow(() -> new IOException("no program in " + kept));
            Path copy = Files.copy(program, folder.resolve(String.valueOf(program.getFileName())));
            if (!copy.toFile().setExecutable(true)) {
                throw new IOException("cannot make %s executable".formatted(copy));
            }
            return copy.toString();
        }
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
                throw new StuckException("it does not compile: " + Chapter.read(said).strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while protoc ran", e);
        } finally {
            protoc.destroyForcibly();
        }
    }
}
