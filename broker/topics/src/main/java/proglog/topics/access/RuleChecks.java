package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.Optional;
import java.util.stream.Stream;
import proglog.security.Authorizer;
import proglog.security.PrincipalName;
import proglog.text.VisibleText;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// Says whether the cluster can store a rule, and whether the rule does what it appears to. Our own
/// commands reject a rule that does not. Kafka's port stores it, as Kafka does.
final class RuleChecks {

    private static final String STAR = Permission.ANY_NAME;
    private static final String ANONYMOUS = "ANONYMOUS";

    private RuleChecks() {}

    /// Throws an `IllegalArgumentException` for a rule that Kafka rejects, too.
    static void requireValid(RuleEntry rule) {
        require(
                rule.getResourceValue() != 0 && rule.getResource() != Resource.UNRECOGNIZED,
                "the resource type is unknown");
        require(
                rule.getOperationValue() != 0 && rule.getOperation() != Operation.UNRECOGNIZED,
                "the operation is unknown");
        require(
                rule.getPrincipal().contains(":"),
                "the principal '%s' has no type: write User:<name>"
                        .formatted(VisibleText.brief(rule.getPrincipal())));
        require(!rule.getName().isEmpty(), "a resource needs a name");
        require(
                Permission.hasNames(rule.getResource())
                        || rule.getName().equals(Permission.CLUSTER_NAME),
                "the cluster has only the name " + Permission.CLUSTER_NAME);
        require(
                !Network.isCidr(rule.getHost()) || Network.parse(rule.getHost()).isPresent(),
                noHost(rule.getHost()));
    }

    static String noHost(String host) {
        return "'%s' is no host of a rule: write an IP address, or a network such as 10.0.0.0/8 or 2001:db8::/32"
                .formatted(VisibleText.brief(host));
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }

    /// What the author of the valid `rule` may not expect.
    static Stream<String> warnings(RuleEntry rule) {
        return Stream.concat(defects(rule), aboutPower(rule).stream());
    }

    /// Why the valid `rule` misses the requests at which it aims. The principal counts as its
    /// author has spelled it.
    static Stream<String> defects(RuleEntry rule) {
        return Stream.of(
                        aboutPrincipal(rule.getPrincipal()),
                        aboutHost(rule),
                        aboutName(rule),
                        aboutOperation(rule))
                .flatMap(Optional::stream);
    }

    private static Optional<String> aboutPrincipal(String spelled) {
        Optional<String> name = Principal.of(spelled).map(Principal::name);
        String shown = VisibleText.brief(spelled);
        if (name.isEmpty()) {
            return Optional.of(
                    "the principal '%s' matches no client: a client is User:<name>, or User:<a distinguished name>"
                            .formatted(shown));
        }
        return when(
                        PrincipalName.looksLikePattern(spelled),
                        "the principal '%s' is no pattern: name each client, User:* for all of them, or CN=*.<domain> for a wildcard certificate"
                                .formatted(shown))
                .or(() ->
                        when(
                                name.get().equalsIgnoreCase(ANONYMOUS)
                                        && !name.get().equals(ANONYMOUS)
                                        && !spelled.contains("="),
                                "the clients without a certificate or a password are %1$s, in capitals; for a client named '%2$s', write CN=%2$s"
                                        .formatted(ANONYMOUS, name.get())))
                .or(() -> aboutSpaces("principal", name.get()));
    }

    private static Optional<String> aboutOperation(RuleEntry rule) {
        boolean isOfSettings =
                rule.getOperation() == Operation.OPERATION_DESCRIBE_CONFIGS
                        || rule.getOperation() == Operation.OPERATION_ALTER_CONFIGS;
        return when(
                !Permission.grantsSomething(rule)
                        || (isOfSettings
                                && rule.getResource() == Resource.RESOURCE_TRANSACTIONAL_ID),
                "no request needs %s on the %s '%s'"
                        .formatted(
                                RuleLines.word(rule.getOperation()),
                                RuleLines.word(rule.getResource()),
                                VisibleText.brief(rule.getName())));
    }

    private static Optional<String> aboutHost(RuleEntry rule) {
        return when(
                !rule.getHost().isEmpty() && Network.parse(rule.getHost()).isEmpty(),
                "the host '%s' matches no client: as in Kafka, a host is an IP address or a network"
                        .formatted(VisibleText.brief(rule.getHost())));
    }

    private static Optional<String> aboutName(RuleEntry rule) {
        String name = rule.getName();
        if (Permission.isWildcard(rule)) {
            return Optional.empty();
        }
        boolean isTopic =
                name.matches("[-\\w.]{1,249}") && (rule.getIsPrefix() || !name.matches("\\.\\.?"));
        return when(
                        rule.getResource() == RESOURCE_TOPIC && !isTopic,
                        "the rule for the topic '%s' can never match: a topic's name has letters, digits, dots, hyphens and underscores, and covers all its partitions"
                                .formatted(VisibleText.brief(name)))
                .or(() ->
                        when(
                                name.contains(STAR),
                                "the * in '%s' matches only a *: use a prefixed pattern"
                                        .formatted(VisibleText.brief(name))))
                .or(() -> aboutSpaces("name", name));
    }

    private static Optional<String> aboutSpaces(String what, String text) {
        return when(
                !text.equals(text.strip()) || text.chars().anyMatch(Character::isISOControl),
                "the %s '%s' has a control character, or a space at an end, and matches only with that; does it come from a file with Windows line ends?"
                        .formatted(what, VisibleText.brief(text)));
    }

    private static Optional<String> aboutPower(RuleEntry rule) {
        return when(
                isAdministrative(rule),
                "%s may now change all users and rules, and so grant itself everything (manage on %s)"
                        .formatted(VisibleText.brief(rule.getPrincipal()), Authorizer.ACCESS));
    }

    private static boolean isAdministrative(RuleEntry rule) {
        return !rule.getDenies()
                && rule.getResource() == RESOURCE_CLUSTER
                && (rule.getOperation() == OPERATION_ALL || rule.getOperation() == OPERATION_ALTER);
    }

    private static Optional<String> when(boolean holds, String warning) {
        return holds ? Optional.of(warning) : Optional.empty();
    }
}
