package proglog.security;

import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/// Reads Kafka's spellings of a principal: `User:bob`, `User:CN=bob` and `CN=bob` all name `bob`.
public final class PrincipalName {

    /// Stands for every client that has a name.
    public static final String EVERYONE = "User:*";

    private static final String USER = "User:";

    private PrincipalName() {}

    /// The name of the [Subject] that `spelled` stands for, or [#EVERYONE]. Throws an
    /// `IllegalArgumentException` for a distinguished name with more than a common name, because a
    /// server cannot tell such certificates apart.
    public static String of(String spelled) {
        if (spelled.equals(EVERYONE)) {
            return EVERYONE;
        }
        String name = spelled.startsWith(USER) ? spelled.substring(USER.length()) : spelled;
        String found = name.matches("(?is)(.*[,+] *)?CN *=.*") ? commonName(name) : name;
        if (found.isBlank() || found.equals(EVERYONE)) {
            throw new IllegalArgumentException("'%s' names no client".formatted(spelled));
        }
        return found;
    }

    private static String commonName(String distinguished) {
        String problem =
                "only the common name of a certificate counts, so write CN=<name> in place of '%s'"
                        .formatted(distinguished);
        try {
            List<Rdn> parts = new LdapName(distinguished).getRdns();
            if (parts.size() == 1
                    && parts.getFirst().size() == 1
                    && parts.getFirst().getValue() instanceof String name) {
                return name;
            }
        } catch (InvalidNameException malformed) {
            throw new IllegalArgumentException(problem, malformed);
        }
        throw new IllegalArgumentException(problem);
    }

    /// The same, but `spelled` itself if it names no client.
    static String orSame(String spelled) {
        try {
            return of(spelled);
        } catch (IllegalArgumentException _) {
            return spelled;
        }
    }
}
