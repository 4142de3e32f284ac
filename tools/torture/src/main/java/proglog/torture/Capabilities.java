package proglog.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// The kinds of faults that this machine allows. Immutable.
///
/// @param can the requirements that are met
/// @param lacks messages about missing requirements
record Capabilities(Set<FaultKind.Need> can, List<String> lacks) {

    Capabilities {
        can = Set.copyOf(can);
        lacks = List.copyOf(lacks);
    }

    /// Checks this machine.
    static Capabilities here() throws IOException {
        Set<FaultKind.Need> can = EnumSet.of(FaultKind.Need.NOTHING);
        List<String> lacks = new ArrayList<>();
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalStateException("torture needs Linux");
        }
        note(FaultKind.Need.NETWORK, true, can, lacks, "ip", "nsenter");
        note(FaultKind.Need.DISK, true, can, lacks, "mount", "umount", "mkfs.ext4", "fallocate");
        note(FaultKind.Need.SHIM, false, can, lacks, "gcc");
        return new Capabilities(can, lacks);
    }

    private static void note(
            FaultKind.Need need,
            boolean asRoot,
            Set<FaultKind.Need> can,
            List<String> lacks,
            String... programs)
            throws IOException {
        List<String> missing = new ArrayList<>(SystemCommand.missing(programs));
        if (asRoot && !SystemCommand.isRoot()) {
            missing.add("the user root");
        }
        if (missing.isEmpty()) {
            can.add(need);
        } else {
            lacks.add(
                    "no faults that need %s: %s is missing"
                            .formatted(
                                    need.name().toLowerCase(Locale.ROOT),
                                    String.join(", ", missing)));
        }
    }

    /// The same with `more` messages about missing requirements.
    Capabilities lacking(List<String> more) {
        return new Capabilities(can, Stream.concat(lacks.stream(), more.stream()).toList());
    }

    boolean can(FaultKind.Need need) {
        return can.contains(need);
    }

    /// Fails when it lacks something and `REQUIRE_NETNS=true` forbids to do without.
    void requireEverything() {
        if (!lacks.isEmpty() && "true".equals(System.getenv("REQUIRE_NETNS"))) {
            throw new IllegalStateException(
                    "%s, and REQUIRE_NETNS=true forbids to do without"
                            .formatted(String.join("; ", lacks)));
        }
    }
}
