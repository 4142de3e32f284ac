package proglog.topics.access;

import java.util.Optional;
import proglog.security.PrincipalName;
import proglog.security.Subject;

/// The clients that the principal of a stored rule stands for. Immutable.
///
/// @param name of a user or a certificate, or [PrincipalName#EVERYONE]
/// @param certificate the whole distinguished name, if the rule has more than the common name
record Principal(String name, Optional<String> certificate) {

    static final String USER = "User:";

    /// Empty if no client can be `spelled`, which is a principal in Kafka's notation.
    static Optional<Principal> of(String spelled) {
        if (!spelled.startsWith(USER)) {
            return Optional.empty();
        }
        try {
            Subject client = PrincipalName.subject(spelled);
            return Optional.of(new Principal(client.name(), client.distinguishedName()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// The principal that a person has typed, with or without Kafka's `User:`.
    static Principal typed(String text) {
        boolean isMistyped =
                text.isEmpty()
                        || text.equals("*")
                        || text.matches("(?is)(?!(?-i:User:))(user|group):.*");
        return of(text.startsWith(USER) ? text : USER + text)
                .filter(_ -> !isMistyped)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'%s' is no principal: write a name, User:<name>, or User:* for every client"
                                        .formatted(text)));
    }

    /// A client that it stands for.
    Subject subject() {
        return new Subject(name, certificate);
    }

    /// The plainest spelling in Kafka's notation.
    String spelled() {
        return name.equals(PrincipalName.EVERYONE) ? name : USER + shown();
    }

    /// The spelling in lists, which [#typed] reads.
    String shown() {
        return certificate.orElse(name.equals("*") ? "CN=*" : name);
    }
}
