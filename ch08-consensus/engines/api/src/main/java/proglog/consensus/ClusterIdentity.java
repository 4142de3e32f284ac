package proglog.consensus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import proglog.storage.DurableFiles;

/// Tells apart the clusters that restores and recoveries have made, whatever cluster id their
/// settings have. It is in the file `identity` of each node. Immutable.
///
/// @param text such as `restored-20270104T104618Z-9f3a1c2b4d5e6f70`; empty for [#NONE]
public record ClusterIdentity(String text) {

    /// The identity of a cluster that has bootstrapped itself. It has no file.
    public static final ClusterIdentity NONE = new ClusterIdentity("");

    private static final String FILE = "identity";
    private static final String FORM = "[a-z]{1,9}-\\d{8}T\\d{6}Z-[0-9a-f]{16}";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    /// Rejects a text of another form.
    public ClusterIdentity {
        if (!text.isEmpty() && !text.matches(FORM)) {
            throw new IllegalArgumentException("'%s' is no identity of a cluster".formatted(text));
        }
    }

    /// A new identity for a cluster that is `restored` or `recovered` now. Two clusters that drew
    /// the same 64 bits in the same second would accept each other's nodes and Raft entries.
    public static ClusterIdentity draw(String how) {
        String random = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        return new ClusterIdentity(String.join("-", how, TIME.format(Instant.now()), random));
    }

    /// The identity of the node in `directory`.
    public static ClusterIdentity read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return NONE;
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.US_ASCII).strip();
        if (!text.matches(FORM)) {
            throw new IOException(
                    "%s is corrupt: copy that file from another node of the cluster"
                            .formatted(file));
        }
        return new ClusterIdentity(text);
    }

    /// Makes this the identity of the node in `directory`, durably. [#NONE] writes nothing.
    public void write(Path directory) throws IOException {
        if (!text.isEmpty()) {
            DurableFiles.replace(directory.resolve(FILE), text + System.lineSeparator());
        }
    }

    /// What the nodes of the cluster `clusterId` with this identity send each other. For [#NONE]
    /// that is the bare id, which a node of an earlier version expects.
    public String qualify(String clusterId) {
        return text.isEmpty() ? clusterId : clusterId + "/" + text;
    }

    /// The identity in a result of [#qualify]; empty if that has another id than `clusterId`.
    public static Optional<ClusterIdentity> in(String qualified, String clusterId) {
        if (qualified.equals(clusterId)) {
            return Optional.of(NONE);
        }
        return Optional.of(qualified)
                .filter(whole -> whole.startsWith(clusterId + "/"))
                .map(whole -> whole.substring(clusterId.length() + 1))
                .filter(rest -> rest.matches(FORM))
                .map(ClusterIdentity::new);
    }

    /// Whether this one was drawn after `other`, by the clocks of the machines that drew them.
    public boolean isLaterThan(ClusterIdentity other) {
        return fromTime().compareTo(other.fromTime()) > 0;
    }

    private String fromTime() {
        return text.substring(text.indexOf('-') + 1);
    }
}
