package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/// The commands of `bin/proglog` in an archive or a package, which has jars and no sources.
/// Immutable.
record Distribution(Machine machine, Path root) {

    /// The commands that make the [AotCache]. The Debian package calls `prepare`.
    private static final List<String> MAKE_THE_CACHE = List.of("dev", "up", "serve", "prepare");

    Optional<Plan> plan(List<String> words) {
        String command = words.getFirst();
        Jvm jvm =
                new Jvm(
                        machine,
                        root.resolve(command.equals("serve") ? "node.flags" : "jvm.flags"));
        String version = Text.read(root.resolve("version")).strip();
        switch (command) {
            case "help", "--help", "-h" ->
                    machine.out().print(Text.read(root.resolve("usage.txt")));
            case "version", "--version" -> {
                machine.out().println("proglog " + version);
                machine.out().println("Java " + jvm.version());
            }
            default -> {
                return commandLine(jvm, cache(version + jvm.release()), words);
            }
        }
        return Optional.empty();
    }

    private Optional<Plan> commandLine(Jvm jvm, Path cache, List<String> words) {
        String classPath = String.join(File.pathSeparator, Jvm.jars(root.resolve("lib")));
        if (MAKE_THE_CACHE.contains(words.getFirst()) && !cache.toFile().exists()) {
            new AotCache(jvm, root.resolve("acl"), cache).make(classPath, words.getFirst());
        }
        if (words.getFirst().equals("prepare")) {
            return Optional.empty();
        }
        Optional<Path> made = cache.toFile().exists() ? Optional.of(cache) : Optional.empty();
        Plan plan = jvm.commandLine(classPath, made, root.resolve("acl"), words);
        Path cluster = machine.userFolder("XDG_DATA_HOME", ".local/share").resolve("cluster");
        return Optional.of(jvm.withDefault(plan, "PROGLOG_CLUSTER_DIR", cluster.toString()));
    }

    // The cache of this version and this Java: in lib, or in the user's cache if lib is read-only.
    private Path cache(String identity) {
        CRC32 checksum = new CRC32();
        checksum.update(identity.getBytes(UTF_8));
        String name = checksum.getValue() + ".aot";
        Path inside = root.resolve("lib").resolve(name);
        Path ofUser = machine.userFolder("XDG_CACHE_HOME", ".cache").resolve(name);
        boolean isInside =
                inside.toFile().exists()
                        || (!ofUser.toFile().exists() && root.resolve("lib").toFile().canWrite());
        return isInside ? inside : ofUser;
    }
}
