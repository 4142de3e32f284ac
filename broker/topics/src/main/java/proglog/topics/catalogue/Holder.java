package proglog.topics.catalogue;

import proglog.consensus.Share;
import proglog.text.VisibleText;

/// Whom an entry of a shared limit counts for. Internal: it is public for Kafka's port.
///
/// @param key tells principals apart, and is 0 for an entry whose principal is not stored. Two
///   principals with one key have one share.
/// @param principal the name for messages; empty if only the key is known
/// @param family tells the programs of one principal apart; empty if nothing does
public record Holder(int key, String principal, String family) {

    /// The holder of the entry `name`, whose [family][Share#family] stands for a program.
    public static Holder of(String principal, String name) {
        return new Holder(key(principal), principal, Share.family(name));
    }

    /// The same for an entry that stores only the key of its principal.
    public static Holder of(int key, String name) {
        return new Holder(key, "", Share.family(name));
    }

    /// The key of `principal`. It is stored, so it must never change.
    public static int key(String principal) {
        return principal.hashCode();
    }

    /// Its principal, for a message.
    public String describe() {
        return principal.isEmpty()
                ? "a principal"
                : "the principal '%s'".formatted(VisibleText.line(principal));
    }
}
