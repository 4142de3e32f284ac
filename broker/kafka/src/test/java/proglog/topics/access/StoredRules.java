package proglog.topics.access;

import java.util.stream.Stream;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleLine;

/// Makes ACLs without a cluster. It is in this package because only a node may create one.
public final class StoredRules {

    private static final Authorizer EMPTY_FILE =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return false;
                }

                @Override
                public long generation() {
                    return 0;
                }
            };

    private StoredRules() {}

    /// The ACL that has only this rule, in the words of `proglog acl add`.
    public static Authorizer only(String principal, String object, String action) {
        RuleLine line =
                RuleLine.newBuilder()
                        .setPrincipal(principal)
                        .setObject(object)
                        .setAction(action)
                        .build();
        AccessVersion version =
                AccessVersion.of(Registry.newBuilder().addAllRules(RuleLines.parse(line)).build());
        return new ClusterAcl(EMPTY_FILE, () -> version, Stream::empty);
    }
}
