package proglog.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The project's sources, and which of them Maven has built. Immutable, although the files may
/// change.
///
/// A module is named by its directory, with `/` on every system. Maven leaves the file
/// `target/built` in a module, dated when that build began.
public record Checkout(Path root) {

    static final String MAIN = "src/main";
    static final String WITH_TESTS = "src";
    static final String ANSWERS = "course/stages/answers";

    /// The modules of a build without profiles. The POM lists a module after its dependencies.
    List<String> modules() {
        List<String> modules = new ArrayList<>();
        for (String line : Text.between(pom(), "<modules>", "</modules>").split("\n", -1)) {
            if (line.contains("<module>")) {
                modules.add(Text.between(line, "<module>", "<"));
            }
        }
        return modules;
    }

    String version() {
        return Text.between(pom(), "\n  <version>", "<");
    }

    private String pom() {
        return Text.read(root.resolve("pom.xml"));
    }

    /// Whether Maven has ever built `module`.
    boolean wasBuilt(String module) {
        return new File(root.toFile(), module + "/target/built").exists();
    }

    /// Whether each of `modules` is newer than all of its possible inputs.
    ///
    /// @param sources [#MAIN] or [#WITH_TESTS]
    boolean areBuilt(List<String> modules, String sources) {
        long product = newest("pom.xml");
        for (String name : Text.names(root)) {
            product = Math.max(product, newest(name + "/pom.xml"));
        }
        List<String> counted = product();
        for (String module : counted) {
            product = Math.max(product, newestOf(module, sources));
        }
        for (String module : modules) {
            long own = counted.contains(module) ? 0 : newestOf(module, sources);
            if (!wasBuilt(module) || Math.max(product, own) > builtAt(module)) {
                return false;
            }
        }
        return true;
    }

    /// Whether `module` is newer than its own sources and the root's POM.
    ///
    /// @param sources `src`, or a directory below it
    public boolean hasBuiltOwn(String module, String sources) {
        return wasBuilt(module)
                && Math.max(newest("pom.xml"), newestOf(module, sources)) <= builtAt(module);
    }

    // The chapters, their engines, the simulator and the broker: any module may depend on these.
    private List<String> product() {
        List<String> modules = new ArrayList<>();
        for (String name : Text.names(root)) {
            if (name.startsWith("ch")) {
                modules.add(name);
            }
        }
        modules.add("ch08-consensus/simulator");
        for (String parent : List.of("ch08-consensus/engines", "broker")) {
            for (String name : Text.names(root.resolve(parent))) {
                modules.add(parent + "/" + name);
            }
        }
        return modules;
    }

    private long newestOf(String module, String sources) {
        long newest = Math.max(newest(module + "/pom.xml"), newest(module + "/" + sources));
        if (module.equals(ANSWERS)) { // its sources are elsewhere
            newest = Math.max(newest, newest("course/stages/src"));
            newest = Math.max(newest, newest("course/stages/starter"));
            for (String chapter : product()) {
                newest = Math.max(newest, newest(chapter + "/answer"));
            }
        }
        return newest;
    }

    private long newest(String name) {
        return Boot.newest(new File(root.toFile(), name));
    }

    private long builtAt(String module) {
        return newest(module + "/target/built");
    }

    /// Maven needs every module that a stale one depends on, but skips the work for those with the
    /// file `target/fresh`, so a cluster that runs keeps their jars. These are the modules before
    /// the first stale one. The client library is compiled from other modules' sources, so Maven
    /// decides for it and for all later modules.
    void markFreshModules() {
        long newest = newest("pom.xml");
        boolean isFresh = true;
        try {
            for (String module : modules()) {
                if (module.contains("client")) {
                    return;
                }
                newest = Math.max(newest, newestOf(module, WITH_TESTS));
                isFresh &= wasBuilt(module) && newest <= builtAt(module);
                Path mark = root.resolve(module, "target/fresh");
                if (isFresh) {
                    Files.writeString(mark, "");
                } else {
                    Files.deleteIfExists(mark);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What `module` was compiled to, and its libraries. The chapters' jars come first: see
    /// [Jvm#jars].
    String classPath(String module) {
        Path target = root.resolve(module).resolve("target");
        Path libraries = target.resolve("lib");
        List<String> entries = new ArrayList<>(List.of(target.resolve("classes").toString()));
        for (String name : Text.names(libraries)) {
            if (name.startsWith("ch") && name.endsWith(".jar")) {
                entries.add(libraries + File.separator + name);
            }
        }
        entries.add(libraries + File.separator + "*");
        return String.join(File.pathSeparator, entries);
    }

    /// The jar of `module` and those of its libraries; none if classes were compiled after the last
    /// packaging. Maven does not touch a jar whose bytes would be the same, but each packaging
    /// recreates the directory `lib`.
    List<String> jars(String module) {
        Path target = root.resolve(module).resolve("target");
        List<String> jars = new ArrayList<>();
        long packaged = 0;
        for (String name : Text.names(target)) {
            if (name.endsWith(".jar")
                    && !name.endsWith("-sources.jar")
                    && !name.endsWith("-javadoc.jar")
                    && !name.endsWith("-tests.jar")) {
                long modified = newest(module + "/target/" + name);
                if (modified > packaged) { // an earlier version's jar may be left
                    packaged = modified;
                    jars = new ArrayList<>(List.of(target.resolve(name).toString()));
                }
            }
        }
        packaged = Math.max(packaged, target.resolve("lib").toFile().lastModified());
        if (jars.isEmpty() || newest(module + "/target/classes") > packaged) {
            return List.of();
        }
        jars.addAll(Jvm.jars(target.resolve("lib")));
        return List.copyOf(jars);
    }
}
