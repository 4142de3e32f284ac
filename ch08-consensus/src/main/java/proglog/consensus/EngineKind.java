package proglog.consensus;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The available engines.
public enum EngineKind {
    /// SOFAJRaft on chapter 3's files.
    JRAFT,
    /// Atomix's Raft.
    ATOMIX,
    /// The course's own Raft, for learners.
    COURSE;

    /// The engine of this name on the command line.
    public static EngineKind of(String name) {
        List<String> known = Arrays.stream(values()).map(EngineKind::toString).toList();
        if (!known.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown engine '%s', must be one of %s".formatted(name, known));
        }
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
