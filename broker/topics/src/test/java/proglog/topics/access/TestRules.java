package proglog.topics.access;

import java.util.List;
import java.util.stream.Stream;
import proglog.security.AclEntry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleLine;

/// Stored rules from their lines, beside a small policy file.
public final class TestRules {

    /// Allows `root` everything, and denies everyone one topic.
    public static final Authorizer FILE =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return subject.name().equals("root") && !denies(subject, object, action);
                }

                @Override
                public boolean denies(Subject subject, String object, Action action) {
                    return object.equals("logs/secrets");
                }

                @Override
                public List<AclEntry> entries() {
                    return List.of(
                            new AclEntry(new Subject("root"), "logs/*", Action.CONSUME, true));
                }

                @Override
                public long generation() {
                    return 1;
                }
            };

    private TestRules() {}

    public static RuleLine line(String text) {
        List<String> words = List.of(text.split(" ", 3));
        return RuleLine.newBuilder()
                .setPrincipal(words.get(0))
                .setObject(words.get(1))
                .setAction(words.get(2))
                .build();
    }

    public static List<RuleEntry> parse(String... lines) {
        return Stream.of(lines).flatMap(text -> RuleLines.parse(line(text)).stream()).toList();
    }

    static ClusterAcl acl(List<RuleEntry> rules) {
        AccessVersion version = AccessVersion.of(Registry.newBuilder().addAllRules(rules).build());
        return new ClusterAcl(FILE, () -> version, Stream::empty);
    }
}
