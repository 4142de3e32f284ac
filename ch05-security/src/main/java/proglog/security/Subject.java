package proglog.security;

import io.grpc.Context;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import proglog.text.VisibleText;

/// The client of a call. Two subjects with one name are equal.
///
/// @param name may hold any character; print it with [#toString()], which escapes it
/// @param distinguishedName of its certificate, unless that has only the common name `name`
public record Subject(String name, Optional<String> distinguishedName) {

    private static final Context.Key<Subject> CURRENT = Context.key("proglog.subject");

    public Subject {
        if (name.isBlank()) {
            throw new IllegalArgumentException("a subject needs a name");
        }
    }

    /// A subject without a distinguished name.
    public Subject(String name) {
        this(name, Optional.empty());
    }

    /// The holder of `certificate`, whatever its name consists of: see [PrincipalName].
    public static Subject certified(X509Certificate certificate) {
        return PrincipalName.subject(certificate.getSubjectX500Principal());
    }

    /// The subject of the current call; empty outside of a call, and in a call that needs no
    /// subject.
    public static Optional<Subject> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /// The subject of `certificate`; empty unless it has exactly one common name.
    public static Optional<Subject> of(X509Certificate certificate) {
        try {
            return Optional.of(of(certificate.getSubjectX500Principal()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Throws an `IllegalArgumentException` unless there is exactly one common name.
    static Subject of(X500Principal principal) {
        List<String> names = commonNames(principal);
        if (names.size() > 1) {
            throw new IllegalArgumentException("more than one common name in the certificate");
        }
        return names.stream()
                .filter(name -> !name.isBlank())
                .findFirst()
                .map(Subject::new)
                .orElseThrow(
                        () -> new IllegalArgumentException("no common name in the certificate"));
    }

    // A distinguished name is a list of sets of attributes: CN=a+OU=b is one set of two.
    private static List<String> commonNames(X500Principal principal) {
        List<String> names = new ArrayList<>();
        try {
            for (Rdn part : new LdapName(principal.getName(X500Principal.RFC2253)).getRdns()) {
                addTexts(part.toAttributes().get("CN"), names);
            }
        } catch (InvalidNameException _) {
            throw new IllegalArgumentException("no readable name in the certificate");
        } catch (NamingException unreadable) {
            throw new IllegalStateException("an attribute in memory cannot be read", unreadable);
        }
        return names;
    }

    // A value that is not text comes as bytes, and counts as an empty name.
    private static void addTexts(@Nullable Attribute commonName, List<String> names)
            throws NamingException {
        if (commonName == null) {
            return;
        }
        NamingEnumeration<?> values = commonName.getAll();
        while (values.hasMore()) {
            names.add(values.next() instanceof String text ? text : "");
        }
    }

    /// `context` with this subject as the current one.
    Context in(Context context) {
        return context.withValue(CURRENT, this);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Subject subject && name.equals(subject.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return VisibleText.brief(name);
    }
}
