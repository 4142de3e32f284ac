package proglog.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// `./proglog install`: copies what an application needs into a Maven repository. That is the
/// client, the kits for tests with the modules that the node is made of, and the BOM. Immutable.
record Libraries(Checkout checkout) {

    /// What has to be built for that.
    static final List<String> MODULES =
            List.of(
                    "ch10-deploy/test-kit",
                    "ch10-deploy/kafka-test",
                    "ch10-deploy/kafka-dropin",
                    "tools/bom");

    /// For `./proglog dist`: takes a built checkout, and the repository's directory.
    public static void main(String[] args) {
        new Libraries(new Checkout(Path.of(args[0]))).copyTo(Path.of(args[1]));
    }

    void install(Machine machine, List<String> options) {
        if (!options.isEmpty() && (options.size() != 2 || !options.getFirst().equals("--to"))) {
            throw LaunchException.wrongUsage("install takes no option but --to <folder>");
        }
        new Build(machine, checkout).ensure(MODULES, Checkout.MAIN);
        Path repository =
                options.isEmpty()
                        ? usersRepository(machine)
                        : Path.of(options.getLast()).toAbsolutePath().normalize();
        copyTo(repository);
        machine.out()
                .printf(
                        "dev.proglog:proglog-client, proglog-test, proglog-kafka-test and"
                                + " proglog-kafka-dropin, version %s, are in %s%n",
                        checkout.version(), repository);
    }

    private Path usersRepository(Machine machine) {
        Path answer = checkout.root().resolve("target/local-repository.txt");
        new Maven(machine, checkout.root(), machine.err())
                .run(
                        List.of(
                                "-N",
                                "help:evaluate",
                                "-Dexpression=settings.localRepository",
                                "-Doutput=" + answer),
                        "Maven does not say where its repository is",
                        checkout.root().resolve("target/build.log"),
                        _ -> {});
        return Path.of(Text.read(answer).strip());
    }

    private void copyTo(Path repository) {
        try {
            copy(checkout.root(), repository);
            for (String module : checkout.modules()) {
                if (module.startsWith("ch")
                        || module.startsWith("broker/")
                        || MODULES.contains(module)) {
                    copy(checkout.root().resolve(module), repository);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void copy(Path module, Path repository) throws IOException {
        String artifact =
                Text.between(Text.read(module.resolve("pom.xml")), "\n  <artifactId>", "<");
        String name = artifact + "-" + checkout.version();
        Path to = repository.resolve("dev/proglog", artifact, checkout.version());
        HeldFiles.deleteTree(to); // Maven would prefer an earlier snapshot with a time in its name
        Files.createDirectories(to);
        Path flattened = module.resolve("target/.flattened-pom.xml");
        put(
                Files.exists(flattened) ? flattened : module.resolve("pom.xml"),
                to.resolve(name + ".pom"));
        for (String suffix : List.of(".jar", "-sources.jar", "-javadoc.jar")) {
            Path jar = module.resolve("target", name + suffix);
            if (Files.exists(jar)) {
                put(jar, to.resolve(name + suffix));
            }
        }
    }

    // Also writes the checksum, because Maven warns if it is missing.
    private static void put(Path file, Path copy) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(copy, bytes);
        Files.writeString(Path.of(copy + ".sha1"), MavenHome.digest("SHA-1", bytes) + "\n");
    }
}
