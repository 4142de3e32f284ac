package proglog.launcher;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// How the JVM of one of our programs is started on this system. Immutable.
///
/// @param flags the file with the flags for every system; `linux.flags` and `dev.flags` are beside
///   it
public record Jvm(Machine machine, Path flags) {

    private static final String FLAGS = "tools/launcher/jvm.flags";
    private static final String DEV_FLAGS = "dev.flags";

    /// Only C2 uses the CPU's AES instructions. Any other command ends before C2 would pay off.
    private static final List<String> BULK_COMMANDS =
            List.of("produce", "consume", "backup", "serve");

    /// The JVM of a program of the checkout in `root`.
    public static Jvm of(Machine machine, Path root) {
        return new Jvm(machine, root.resolve(FLAGS));
    }

    /// The files with the flags that `dev` has on every system, in the checkout in `root`.
    static List<Path> devFlags(Path root) {
        return List.of(root.resolve(FLAGS), root.resolve(FLAGS).resolveSibling(DEV_FLAGS));
    }

    String java() {
        return machine.javaHome().resolve("bin").resolve("java").toString();
    }

    /// `java` with the flags and the environment variables for this system.
    public Plan plan() {
        Plan plan = Plan.of(List.of(java(), "@" + flags));
        if (machine.hasGlibc()) {
            // glibc has eight arenas for each core otherwise, and a node takes 50 MiB more.
            Path ofLinux = flags.resolveSibling("linux.flags");
            plan =
                    plan.and(List.of("@" + ofLinux))
                            .with("PROGLOG_SYSTEM_FLAGS", ofLinux.toString());
            plan = withDefault(plan, "MALLOC_ARENA_MAX", "2");
        }
        // JRaft handles the signal by which Flight Recorder samples threads, and would write files
        // for each sample. Only Linux has a signal 40.
        return machine.isLinux() ? withDefault(plan, "_JAVA_SR_SIGNUM", "40") : plan;
    }

    Plan withDefault(Plan plan, String variable, String value) {
        return plan.with(variable, machine.variable(variable).orElse(value));
    }

    /// The command line of chapter 10.
    ///
    /// @param cache the [AotCache] of `classPath`, if there is one
    /// @param acl the directory of the default ACL
    Plan commandLine(String classPath, Optional<Path> cache, Path acl, List<String> arguments) {
        Plan plan = withDefault(plan(), "PROGLOG_ACL", acl.toString());
        if (arguments.getFirst().equals("dev")) {
            plan = plan.and(List.of("@" + flags.resolveSibling(DEV_FLAGS)));
        } else if (!BULK_COMMANDS.contains(arguments.getFirst())) {
            plan = plan.and(List.of("-XX:TieredStopAtLevel=1"));
        }
        if (cache.isPresent()) {
            plan =
                    plan.with("PROGLOG_CACHE", cache.get().toString()) // for the nodes of `up`
                            .and(List.of("-XX:AOTCache=" + cache.get(), AotCache.QUIET));
        }
        return plan.and(List.of("-cp", classPath, "proglog.cli.Main")).and(arguments);
    }

    /// The jars in `folder`, in the order of a class path. The chapters' come first, because the
    /// engine `jraft` has newer versions of a library's classes. Chapter 10 is the very first,
    /// because each chapter has a `logback.xml`, and the first one counts.
    static List<String> jars(Path folder) {
        List<String> jars = new ArrayList<>();
        int ofChapter10 = 0;
        int ours = 0;
        for (String name : Text.names(folder)) {
            if (name.endsWith(".jar")) {
                int place = name.startsWith("ch") ? ours++ : jars.size();
                jars.add(
                        name.startsWith("ch10") ? ofChapter10++ : place,
                        folder + File.separator + name);
            }
        }
        return jars;
    }

    /// The text of the file `release`, which identifies a JDK.
    String release() {
        return Text.read(machine.javaHome().resolve("release"));
    }

    /// The JDK's version, such as 25.0.1.
    String version() {
        return Text.between("\n" + release(), "\nJAVA_VERSION=\"", "\"");
    }
}
