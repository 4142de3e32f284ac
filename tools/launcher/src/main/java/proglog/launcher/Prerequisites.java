package proglog.launcher;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What a build needs of the machine, besides the JDK that the script has found and the Maven that
/// [MavenHome] downloads. Every build checks this list, and `./learn doctor` prints it. Immutable.
public record Prerequisites(Machine machine, Path root) {

    private static final int JDK = 25;
    private static final long DISK_GIBIBYTES = 3;

    /// One prerequisite.
    ///
    /// @param text what was found, or what to do if the prerequisite is not met
    /// @param stopsABuild whether no build can succeed without it
    public record Finding(boolean isMet, String text, boolean stopsABuild) {}

    /// Checks each prerequisite.
    public List<Finding> findings() {
        return List.of(jdk(), ownership(), disk());
    }

    /// Fails for what stops a build, and warns of the rest.
    void require(PrintStream out) {
        for (Finding finding : findings()) {
            if (!finding.isMet() && finding.stopsABuild()) {
                throw LaunchException.missingPrerequisite(finding.text());
            } else if (!finding.isMet()) {
                out.println("warning: " + finding.text());
            }
        }
    }

    private Finding jdk() {
        String version = Jvm.of(machine, root).version();
        boolean isMet = version.equals(String.valueOf(JDK)) || version.startsWith(JDK + ".");
        return new Finding(
                isMet,
                isMet
                        ? "JDK %s in %s".formatted(version, machine.javaHome())
                        : "a build needs JDK %s; see https://adoptium.net".formatted(JDK),
                true);
    }

    private Finding ownership() {
        Path target = root.resolve("target");
        boolean isMet = Files.isWritable(Files.exists(target) ? target : root);
        return new Finding(
                isMet,
                isMet
                        ? "you may write to the checkout"
                        : "you may not write to %s; use a checkout that is your own"
                                .formatted(target),
                true);
    }

    private Finding disk() {
        long free = root.toFile().getUsableSpace() >> 30;
        boolean isMet = free >= DISK_GIBIBYTES;
        return new Finding(
                isMet,
                isMet
                        ? "%s GiB of disk are free".formatted(free)
                        : "builds and the local cluster need %s GiB of free disk"
                                .formatted(DISK_GIBIBYTES),
                false);
    }
}
