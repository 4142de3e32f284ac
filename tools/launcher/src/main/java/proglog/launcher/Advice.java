package proglog.launcher;

import java.util.Optional;
import java.util.regex.Pattern;

/// What a user can do about a build that the machine or its network has stopped.
final class Advice {

    private static final Pattern UNTRUSTED = Pattern.compile("PKIX path");
    private static final Pattern UNREACHABLE =
            Pattern.compile("Could not transfer|failed to transfer|UnknownHost|offline mode");
    private static final Pattern HELD =
            Pattern.compile("used by another process|user-mapped section|AccessDeniedException");

    private Advice() {}

    /// The advice for Maven's `errors`, if they are of a known kind.
    static Optional<String> on(String errors, Machine machine) {
        if (UNTRUSTED.matcher(errors).find() || UNREACHABLE.matcher(errors).find()) {
            return Optional.of(onDownload(errors, machine));
        }
        return HELD.matcher(errors).find()
                ? Optional.of(
                        "Another program may have a file of the last build open. Stop what runs"
                                + " from this checkout, with proglog down for a cluster, then try"
                                + " again.")
                : Optional.empty();
    }

    /// The workaround for a download that has failed with `error`.
    static String onDownload(String error, Machine machine) {
        return UNTRUSTED.matcher(error).find()
                ? "Java does not trust that server's certificate. Name your company's trust store:"
                        + " MAVEN_OPTS=-Djavax.net.ssl.trustStore=FILE"
                : "The first build downloads Maven and the libraries. If your network needs a"
                        + " mirror or a proxy, name it in "
                        + MavenSettings.file(machine);
    }
}
