package proglog.security;

import static proglog.security.AccessModel.UNKNOWN_SUBJECT;
import static proglog.security.Authorizer.EVERYTHING;
import static proglog.security.Authorizer.GROUPS;
import static proglog.security.Authorizer.LOGS;
import static proglog.security.Authorizer.TRANSACTIONS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A line `p` of a policy, examined for what it does. A model may mean anything by a line, so the
/// line is tried on requests that a server could get. Immutable.
///
/// @param values its fields after the `p`
record PolicyLine(AccessModel model, List<String> values) {

    private static final int MAX_LOG_NAME = 249;
    private static final int MAX_GROUP_NAME = 255;
    private static final Pattern IN_A_LOG = Pattern.compile("([-\\w.*]+)[/:].*");

    private static final String UNCHECKED =
            "the model has patterns of its own, so this line is not checked: try it with proglog"
                    + " acl check";

    /// What the line does.
    ///
    /// @param isValid false if the policy must be rejected for the line
    /// @param problem how it differs from what it appears to do, and what to write instead
    record Verdict(boolean isValid, Optional<String> problem) {}

    /// The verdict on all fields but the subject.
    Verdict verdict() {
        if (object().equals(Authorizer.ACCESS)) {
            return CasbinEngine.ON_ACCESS.stream()
                            .map(Action::policyName)
                            .anyMatch(field("p_act")::equals)
                    ? new Verdict(true, Optional.empty())
                    : invalid(
                            "can never match: write manage or consume as the action on "
                                    + object());
        }
        PolicyLine allowing = with("p_sub", UNKNOWN_SUBJECT).with("p_eft", "allow");
        CasbinEngine engine = engine(allowing);
        if (!matchesARequest(engine, UNKNOWN_SUBJECT)) {
            // The requests that were tried say little about a regular expression.
            boolean mayMatch =
                    model.hasOwnPatterns()
                            && (engine.permitsSomething(UNKNOWN_SUBJECT)
                                    || Stream.of(object(), field("p_act"))
                                            .anyMatch(value -> value.matches(".*\\*.+")));
            return mayMatch
                    ? new Verdict(true, Optional.of(UNCHECKED))
                    : invalid("can never match: " + advice());
        }
        if (field("p_eft").equals("deny")
                && matchesARequest(
                        engine(with("p_sub", UNKNOWN_SUBJECT), allowing), UNKNOWN_SUBJECT)) {
            return invalid(
                    "denies nothing: write the model's effect as e = some(where (p.eft == allow))"
                            + " && !some(where (p.eft == deny))");
        }
        if (object().matches("(logs|groups|transactions)/[-\\w.]+")
                && actions(object()).stream()
                        .anyMatch(action ->
                                engine.matches(UNKNOWN_SUBJECT, object() + "x", action))) {
            return invalid(
                    "also matches other objects, such as %sx: let the model compare them by keyMatch(r.obj, p.obj)"
                            .formatted(object()));
        }
        return new Verdict(true, Optional.empty());
    }

    private static Verdict invalid(String problem) {
        return new Verdict(false, Optional.of(problem));
    }

    /// Whether its subject looks like a pattern, and the model takes it for a name.
    boolean hasLiteralStarInSubject() {
        String subject = subject();
        if (!PrincipalName.looksLikePattern(subject)) {
            return false;
        }
        CasbinEngine engine = engine(with("p_eft", "allow"));
        try {
            return matchesARequest(engine, subject)
                    && !matchesARequest(engine, subject.replace('*', 'x'));
        } catch (RuntimeException _) { // a malformed regular expression, which denies when asked
            return false;
        }
    }

    // Tries the cluster, and the log, the group and the transactional id whose names are nearest to
    // its object.
    private boolean matchesARequest(CasbinEngine engine, String subject) {
        String name = name().replace('*', 'x');
        String log = name.replaceAll("[^-\\w.]", "x").replaceFirst("^\\.{0,2}$", "x");
        String other = !name.isEmpty() && name.length() <= MAX_GROUP_NAME ? name : "x";
        return Stream.of(
                        EVERYTHING,
                        LOGS + (log.length() <= MAX_LOG_NAME ? log : "x"),
                        GROUPS + other,
                        TRANSACTIONS + other)
                .anyMatch(object ->
                        actions(object).stream()
                                .anyMatch(action -> engine.matches(subject, object, action)));
    }

    /// The actions that a server asks about for `object`.
    private static List<Action> actions(String object) {
        if (object.startsWith(LOGS)) {
            return List.of(Action.PRODUCE, Action.CONSUME, Action.MANAGE);
        }
        if (object.startsWith(TRANSACTIONS)) {
            return List.of(Action.PRODUCE);
        }
        return object.startsWith(GROUPS)
                ? List.of(Action.CONSUME, Action.MANAGE)
                : List.of(Action.PRODUCE, Action.CONSUME, Action.INSPECT);
    }

    private String advice() {
        String object = object();
        if (!object.equals(EVERYTHING)
                && Stream.of(LOGS, GROUPS, TRANSACTIONS).noneMatch(object::startsWith)) {
            String lower = object.toLowerCase(Locale.ROOT);
            String kind =
                    lower.startsWith("group")
                            ? GROUPS
                            : lower.matches("transaction.*[/:].*") ? TRANSACTIONS : LOGS;
            return "write %s%s, or * for the default log".formatted(kind, name());
        }
        if (object.equals(LOGS + "kafka:groups")) {
            return "write groups/*, which is the object of that log";
        }
        Matcher part = IN_A_LOG.matcher(name());
        if (object.startsWith(LOGS) && part.matches()) {
            return "write logs/%s, which covers all partitions of the log".formatted(part.group(1));
        }
        if (object.startsWith(LOGS)
                && !name().matches("(?!\\.\\.?$)[-\\w.*]{1,%s}".formatted(MAX_LOG_NAME))) {
            return "write one line for each log, with up to %s letters, digits, dots, hyphens and underscores after logs/, and * for any text"
                    .formatted(MAX_LOG_NAME);
        }
        if (name().isEmpty() || name().length() > MAX_GROUP_NAME) {
            return "write a name of 1 to %s characters after %s, or *"
                    .formatted(
                            MAX_GROUP_NAME,
                            object.startsWith(TRANSACTIONS) ? TRANSACTIONS : GROUPS);
        }
        List<String> actions = actions(object).stream().map(Action::policyName).toList();
        if (actions.contains(field("p_act"))) {
            return "write a name without *, or use the supplied model.conf for topics";
        }
        return object.equals(EVERYTHING) && field("p_act").equals(Action.MANAGE.policyName())
                ? "write logs/* or groups/*: the default log is not managed"
                : actions.stream()
                        .collect(
                                Collectors.joining(
                                        ", ", "write one of ", " as the action on " + object));
    }

    String subject() {
        return field("p_sub");
    }

    private String object() {
        return field("p_obj");
    }

    /// Its object without the kind.
    private String name() {
        return object().substring(object().indexOf('/') + 1);
    }

    private String field(String name) {
        int index = model.fieldsOf("p").indexOf(name);
        return index < 0 ? "" : values.get(index);
    }

    /// This line with another value in the field `name`, if the model has that field.
    PolicyLine with(String name, String value) {
        List<String> changed = new ArrayList<>(values);
        int index = model.fieldsOf("p").indexOf(name);
        if (index >= 0) {
            changed.set(index, value);
        }
        return new PolicyLine(model, changed);
    }

    private CasbinEngine engine(PolicyLine... lines) {
        return model.engine(
                Stream.of(lines).map(line -> PolicyCsv.line("p", line.values)).toList());
    }
}
