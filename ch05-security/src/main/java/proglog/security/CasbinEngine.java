package proglog.security;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.casbin.jcasbin.main.Enforcer;
import org.casbin.jcasbin.model.Model;
import org.casbin.jcasbin.persist.file_adapter.FileAdapter;

/// jCasbin's enforcer, made safe for many threads.
final class CasbinEngine {

    // One lock for all engines: jCasbin caches role lookups in a static map that all enforcers of
    // the process share. Two concurrent questions could get each other's answers, or one from
    // before a reload.
    private static final ReentrantLock GLOBAL_LOCK = new ReentrantLock();

    /// The actions on [Authorizer#ACCESS]: to change users and rules, and to back up their hashes.
    static final List<Action> ON_ACCESS = List.of(Action.MANAGE, Action.CONSUME);

    private final Enforcer enforcer;
    private final List<String> logs; // and groups: one for each name or pattern in the policy

    private final Set<AclEntry> onAccess; // the lines that name Authorizer.ACCESS
    private final String model;
    private final List<String> policy;

    private CasbinEngine(Enforcer enforcer, String model, List<String> policy) {
        this.model = model;
        this.policy = policy;
        this.onAccess =
                PolicyEntries.of(enforcer.getModel(), line -> line.contains(Authorizer.ACCESS))
                        .filter(one -> one.isAllowed() && one.object().equals(Authorizer.ACCESS))
                        .filter(one -> ON_ACCESS.contains(one.action()))
                        .collect(Collectors.toUnmodifiableSet());
        this.logs =
                enforcer.getPolicy().stream()
                        .flatMap(List::stream)
                        .filter(field ->
                                field.startsWith(Authorizer.LOGS)
                                        || field.startsWith(Authorizer.GROUPS)
                                        || field.startsWith(Authorizer.TRANSACTIONS))
                        .filter(field -> !field.equals(Authorizer.ACCESS))
                        .map(pattern -> pattern.replace('*', 'x'))
                        .distinct()
                        .toList();
        this.enforcer = enforcer;
        enforcer.addFunction(StarMatch.NAME, new StarMatch());
    }

    /// An engine with the lines of a policy. jCasbin throws some `RuntimeException` for invalid
    /// input, here or in [#permits].
    static CasbinEngine over(String model, List<String> policy) {
        byte[] lines = String.join("\n", policy).getBytes(StandardCharsets.UTF_8);
        // `false` turns off jCasbin's log of each question, which holds the unescaped subject.
        return new CasbinEngine(
                new Enforcer(
                        Model.newModelFromString(model),
                        new FileAdapter(new ByteArrayInputStream(lines)),
                        false),
                model,
                policy);
    }

    /// An engine that matches what the lines with the effect `deny` match; empty without any.
    Optional<CasbinEngine> denials() {
        int effect = PolicyEntries.fields(enforcer.getModel()).indexOf("p_eft");
        List<String> lines = new ArrayList<>();
        for (List<String> line : enforcer.getPolicy()) {
            if (effect >= 0 && line.get(effect).equals("deny")) {
                List<String> allowing = new ArrayList<>(line);
                allowing.set(effect, "allow");
                lines.add(PolicyCsv.line("p", allowing));
            }
        }
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        policy.stream().filter(line -> !line.startsWith("p,")).forEach(lines::add);
        return Optional.of(over(model, lines));
    }

    /// The fields of the policy that may be distinguished names.
    Set<String> distinguishedNames() {
        return enforcer.getModel().model.values().stream()
                .flatMap(section -> section.values().stream())
                .flatMap(lines -> lines.policy.stream())
                .flatMap(List::stream)
                .filter(field -> field.contains("="))
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean namesEveryone() {
        return policy.stream().anyMatch(line -> line.contains('"' + PrincipalName.EVERYONE + '"'));
    }

    boolean permits(String subject, String object, Action action) {
        if (object.equals(Authorizer.ANYTHING)) {
            return permits(subject, Authorizer.EVERYTHING, action)
                    || logs.stream().anyMatch(log -> permitsSomething(subject, log))
                    || permits(subject, Authorizer.ACCESS, Action.MANAGE);
        }
        // Neither a pattern nor the matcher alone may grant this.
        if (object.equals(Authorizer.ACCESS)) {
            return onAccess.contains(new AclEntry(new Subject(subject), object, action, true))
                    && matches(subject, object, action);
        }
        // A pattern that was written for topics and groups grants no transactional id.
        if (object.startsWith(Authorizer.TRANSACTIONS)
                && logs.stream().noneMatch(one -> one.startsWith(Authorizer.TRANSACTIONS))) {
            return false;
        }
        // An older model may match every object, which was harmless while there was only one.
        if (logs.isEmpty() && !object.equals(Authorizer.EVERYTHING) && object.contains("/")) {
            return false;
        }
        return matches(subject, object, action);
    }

    /// What the model alone makes of a request.
    boolean matches(String subject, String object, Action action) {
        GLOBAL_LOCK.lock();
        try {
            return enforcer.enforce(subject, object, action.policyName());
        } finally {
            GLOBAL_LOCK.unlock();
        }
    }

    Map<String, String> digests() {
        return FileDigests.ofAcl(enforcer.getModel());
    }

    Stream<AclEntry> entries() {
        return PolicyEntries.of(enforcer.getModel());
    }

    boolean permitsSomething(String subject) {
        return permitsSomething(subject, Authorizer.EVERYTHING)
                || logs.stream().anyMatch(log -> permitsSomething(subject, log));
    }

    private boolean permitsSomething(String subject, String object) {
        return Arrays.stream(Action.values()).anyMatch(action -> permits(subject, object, action));
    }
}
