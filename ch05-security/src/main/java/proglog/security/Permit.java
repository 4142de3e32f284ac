package proglog.security;

/// The cached permission of one call. It asks the authorizer again only after the rules have
/// changed. Thread-safe.
final class Permit {

    private final Authorizer authorizer;
    private final Subject subject;
    private final Access access;
    private volatile long permittedAt = Long.MIN_VALUE; // generation of the last grant

    Permit(Authorizer authorizer, Subject subject, Access access) {
        this.authorizer = authorizer.inCall();
        this.subject = subject;
        this.access = access;
    }

    /// Whether the call is permitted now. Costs two reads while the rules do not change.
    boolean holds() {
        long generation = authorizer.generation(); // read before the check, so never too new
        return generation == permittedAt || isPermittedAt(generation);
    }

    // Only a positive decision is cached, together with its generation, so no thread can overwrite
    // a newer denial with an older permission.
    private boolean isPermittedAt(long generation) {
        for (Action action : access.anyOf()) {
            if (authorizer.permits(subject, access.object(), action)) {
                permittedAt = generation;
                return true;
            }
        }
        return false;
    }

    boolean coversAnswers() {
        return access.revealsInAnswers();
    }

    Subject subject() {
        return subject;
    }

    Access access() {
        return access;
    }

    /// The message of a denial, such as `nobody is not permitted to produce to *`.
    String denial() {
        return "%s is not permitted to %s %s"
                .formatted(subject, access.phrase(), access.policyObject());
    }
}
