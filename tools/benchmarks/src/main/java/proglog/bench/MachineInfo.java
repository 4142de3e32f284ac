package proglog.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// What a run ran on: enough to compare it with another, nothing that names the machine.
///
/// @param cores that the JVM may use
/// @param memoryMiB of the machine
/// @param loadAverage when the run began; negative when unknown
/// @param jvm its name and version
/// @param system the operating system and its version
/// @param fileSystem the type of the one that is written to
public record MachineInfo(
        int cores,
        long memoryMiB,
        double loadAverage,
        String jvm,
        String system,
        String fileSystem) {

    public static MachineInfo here(Path directory) throws IOException {
        var system =
                ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class);
        return new MachineInfo(
                Runtime.getRuntime().availableProcessors(),
                system.getTotalMemorySize() >> 20,
                Numbers.round(system.getSystemLoadAverage()),
                "%s %s".formatted(property("java.vm.name"), property("java.vm.version")),
                "%s %s %s"
                        .formatted(
                                property("os.name"),
                                property("os.version").split("-")[0],
                                property("os.arch")),
                Files.getFileStore(directory).type());
    }

    /// Where figures of `commit` at `scale` come from, as a sentence above their table.
    public String origin(String commit, String scale) {
        return String.format(
                Locale.ROOT,
                "Commit `%s`, scale *%s*, on %s cores, %,d MiB of memory, %s, %s, %s; load"
                        + " average %s when it began.",
                commit,
                scale,
                cores,
                memoryMiB,
                system,
                fileSystem,
                jvm,
                Numbers.show(loadAverage));
    }

    private static String property(String name) {
        return System.getProperty(name, "unknown");
    }
}
