package proglog.kafkatest;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a Java that can run the node: the tests' own, one where `./proglog` looks, or one of
/// Maven's toolchains. Immutable.
///
/// @param own the tests' Java
/// @param home of the user
record Jdks(Path own, Path home, Map<String, String> environment) {

    private static final int NEEDED = 25;
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");
    private static final Pattern TOOLCHAIN = Pattern.compile("<jdkHome>\\s*([^<]*?)\\s*</jdkHome>");
    private static final List<String> VARIABLES =
            List.of(
                    "JAVA_HOME",
                    "JAVA25_HOME",
                    "JAVA_HOME_25_X64",
                    "JAVA_HOME_25_ARM64",
                    "JAVA_HOME_25_arm64");
    // Each has JDKs as its subdirectories. A relative one is below the user's home.
    private static final List<String> PARENTS =
            List.of(
                    "/usr/lib/jvm",
                    "/usr/java",
                    "/opt/java",
                    "/opt",
                    ".sdkman/candidates/java",
                    ".jdks",
                    "/Library/Java/JavaVirtualMachines",
                    "Library/Java/JavaVirtualMachines",
                    "/opt/homebrew/opt/openjdk@25/libexec",
                    "/usr/local/opt/openjdk@25/libexec",
                    "scoop/apps");
    private static final List<String> VENDORS =
            List.of("Eclipse Adoptium", "Java", "Microsoft", "Zulu", "Amazon Corretto", "BellSoft");

    static Jdks here() {
        return new Jdks(
                Path.of(System.getProperty("java.home")),
                Path.of(System.getProperty("user.home")),
                System.getenv());
    }

    /// Where `./proglog` keeps what it can make or fetch again.
    Path cache() {
        return variable("XDG_CACHE_HOME")
                .or(() -> variable("LOCALAPPDATA"))
                .map(Path::of)
                .orElse(home.resolve(".cache"))
                .resolve("proglog")
                .toAbsolutePath();
    }

    /// The program `java`. Fails with advice if there is none.
    Path java() {
        return java(own)
                .or(() ->
                        candidates().stream()
                                .flatMap(one ->
                                        Stream.of(
                                                one,
                                                one.resolve("Contents/Home"),
                                                one.resolve("current")))
                                .flatMap(one -> java(one).stream())
                                .findFirst())
                .orElseThrow(() ->
                        new IllegalStateException(
                                ("the test broker runs on Java %1$s or later, and found none. Your"
                                     + " tests can stay on their Java: install a JDK %1$s, for"
                                     + " example with `sdk install java %1$s-tem` or from"
                                     + " https://adoptium.net, and set JAVA%1$s_HOME to it or add"
                                     + " it to ~/.m2/toolchains.xml")
                                        .formatted(NEEDED)));
    }

    private List<Path> candidates() {
        List<Path> all = new ArrayList<>();
        VARIABLES.forEach(name -> variable(name).flatMap(Jdks::path).ifPresent(all::add));
        String instead = environment.get("PROGLOG_JDKS");
        if (instead != null) {
            all.addAll(paths(instead));
        } else {
            PARENTS.forEach(parent -> all.addAll(children(home.resolve(parent))));
            variable("ProgramFiles")
                    .ifPresent(programs ->
                            VENDORS.forEach(
                                    vendor -> all.addAll(children(Path.of(programs, vendor)))));
        }
        all.addAll(children(cache()));
        TOOLCHAIN
                .matcher(read(home.resolve(".m2/toolchains.xml")))
                .results()
                .map(this::toolchain)
                .forEach(name -> path(name).ifPresent(all::add));
        for (Path directory : paths(variable("PATH").or(() -> variable("Path")).orElse(""))) {
            try {
                all.add(directory.resolve("java").toRealPath().resolve("../..").normalize());
            } catch (IOException absent) {
                all.add(directory.resolve(".."));
            }
        }
        return all;
    }

    private String toolchain(MatchResult found) {
        String name = found.group(1).replace("${user.home}", home.toString());
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            name = name.replace("${env." + variable.getKey() + "}", variable.getValue());
        }
        return name;
    }

    private static Optional<Path> java(Path jdk) {
        boolean isNew =
                VERSION.matcher(read(jdk.resolve("release")))
                        .results()
                        .anyMatch(version -> Integer.parseInt(version.group(1)) >= NEEDED);
        return Stream.of("bin/java", "bin/java.exe")
                .map(jdk::resolve)
                .filter(program -> isNew && Files.isExecutable(program))
                .findFirst();
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private static List<Path> paths(String list) {
        return Stream.of(list.split(File.pathSeparator))
                .flatMap(name -> path(name).stream())
                .toList();
    }

    private static Optional<Path> path(String name) {
        try {
            return name.isEmpty() ? Optional.empty() : Optional.of(Path.of(name));
        } catch (InvalidPathException invalid) {
            return Optional.empty();
        }
    }

    private static List<Path> children(Path directory) {
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        } catch (IOException absent) {
            return List.of();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException absent) {
            return "";
        }
    }
}
