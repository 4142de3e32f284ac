package proglog.named;

import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import proglog.security.PrincipalName;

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
            return Optional.of(new Principal(PrincipalName.of(spelled), Optional.empty()));
        } catch (IllegalArgumentException _) {
            return ofDistinguishedName(spelled.substring(USER.length()));
        }
    }

    // A node admits only a certificate with exactly one common name.
    private static Optional<Principal> ofDistinguishedName(String text) {
        try {
            String whole = new X500Principal(text).getName();
            List<Object> names =
                    new LdapName(whole)
                            .getRdns().stream()
                                    .filter(part -> part.getType().equals("CN"))
                                    .map(Rdn::getValue)
                                    .toList();
            return names.size() == 1
                            && names.getFirst() instanceof String name
                            && !name.isBlank()
                            && !name.equals(PrincipalName.EVERYONE)
                    ? Optional.of(new Principal(name, Optional.of(whole)))
                    : Optional.empty();
        } catch (InvalidNameException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// The principal that a person has typed, with or without Kafka's `User:`.
    static Principal typed(String text) {
        boolean isMistyped =
                text.equals("*") || text.matches("(?is)(?!(?-i:User:))(user|group):.*");
        return of(text.startsWith(USER) ? text : USER + text)
                .filter(_ -> !isMistyped)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'%s' is no principal: write a name, User:<name>, or User:* for every client"
                                        .formatted(text)));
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
