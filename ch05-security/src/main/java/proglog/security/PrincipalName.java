package proglog.security;

import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/// Names the holder of a certificate, and reads Kafka's spellings of a principal.
///
/// As in Kafka, a certificate's principal is its distinguished name. If that has exactly one common
/// name, the common name is the certificate's short name: `User:bob`, `User:CN=bob` and `CN=bob`
/// all name `bob`, and match `CN=bob,O=shop` too.
public final class PrincipalName {

    /// Stands for every client that has a name.
    public static final String EVERYONE = "User:*";

    private static final String USER = "User:";

    // Of a certificate whose distinguished name is empty. Kafka spells it `User:`.
    private static final String NAMELESS = "(no name)";

    private PrincipalName() {}

    /// The plainest spelling of `spelled`: a name, a distinguished name as in RFC 2253, or
    /// [#EVERYONE]. Throws an `IllegalArgumentException` if it can name no client.
    public static String of(String spelled) {
        return whole(subject(spelled));
    }

    /// The distinguished name of `subject`, or else its name. Unlike a short name, this tells
    /// clients apart, so it says whose share of a limit a client uses.
    public static String whole(Subject subject) {
        return subject.distinguishedName().orElse(subject.name());
    }

    /// Whether `spelled` has a `*` that looks like a pattern, which no principal is. The exceptions
    /// are [#EVERYONE], and the name of a wildcard certificate, as in `CN=*.example.com`.
    public static boolean looksLikePattern(String spelled) {
        return !spelled.equals(EVERYONE) && spelled.replace("CN=*.", "").contains("*");
    }

    /// The client that `spelled` stands for. Fails as [#of] does.
    public static Subject subject(String spelled) {
        if (spelled.equals(EVERYONE) || spelled.equals(USER)) {
            return new Subject(spelled.equals(USER) ? NAMELESS : EVERYONE);
        }
        String name = spelled.startsWith(USER) ? spelled.substring(USER.length()) : spelled;
        Optional<X500Principal> distinguished = parse(name);
        if (distinguished.isPresent()) {
            return subject(distinguished.get());
        }
        if (name.matches("(?is)(.*[,+] *)?CN *=.*")) {
            throw new IllegalArgumentException(
                    "'%s' is no distinguished name: write one as in CN=bob,O=shop".formatted(name));
        }
        if (name.isBlank() || name.equals(EVERYONE)) {
            throw new IllegalArgumentException("'%s' names no client".formatted(spelled));
        }
        return new Subject(name);
    }

    /// The holder of a certificate with the name `distinguished`.
    static Subject subject(X500Principal distinguished) {
        String whole = distinguished.getName();
        if (whole.isEmpty()) {
            return new Subject(NAMELESS);
        }
        Optional<String> common = shortName(distinguished);
        return common.isPresent() && hasOneAttribute(whole)
                ? new Subject(common.get())
                : new Subject(common.orElse(whole), Optional.of(whole));
    }

    // A common name that spells another principal must not get that principal's permissions.
    private static Optional<String> shortName(X500Principal distinguished) {
        try {
            return Optional.of(Subject.of(distinguished).name())
                    .filter(name -> !name.equals(EVERYONE) && !name.equals(NAMELESS))
                    .filter(name -> parse(name).isEmpty());
        } catch (IllegalArgumentException _) { // it has no common name, or several
            return Optional.empty();
        }
    }

    private static Optional<X500Principal> parse(String name) {
        try {
            return name.contains("=") ? Optional.of(new X500Principal(name)) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static boolean hasOneAttribute(String distinguished) {
        try {
            List<Rdn> parts = new LdapName(distinguished).getRdns();
            return parts.size() == 1 && parts.getFirst().size() == 1;
        } catch (InvalidNameException _) {
            return false;
        }
    }

    /// The same as [#of], but `spelled` itself if it names no client.
    static String orSame(String spelled) {
        try {
            return of(spelled);
        } catch (IllegalArgumentException _) {
            return spelled;
        }
    }
}
