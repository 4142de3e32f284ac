package proglog.security;

import java.util.Locale;

/// An action that a policy permits to a subject. Policies name it in lower case.
public enum Action {
    /// Append records.
    PRODUCE("produce to"),
    /// Read records and offsets.
    CONSUME("consume from"),
    /// Inspect the server: its services (reflection) and its connections (channelz).
    INSPECT("inspect"),
    /// Create, configure, move and delete one of the broker's partitions.
    MANAGE("manage");

    private final String phrase;

    Action(String phrase) {
        this.phrase = phrase;
    }

    /// The action's name in a policy: `produce`.
    public String policyName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The action's name in a sentence, before an object: `produce to`.
    String phrase() {
        return phrase;
    }
}
