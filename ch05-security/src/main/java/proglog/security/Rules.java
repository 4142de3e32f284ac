package proglog.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rules of one version of model and policy, with a cache of their responses. New files make
/// new rules, with an empty cache. Thread-safe.
final class Rules {

    /// How many decisions the cache holds before it is cleared.
    static final int MAX_ANSWERS = 10_000;

    private static final Logger logger = LoggerFactory.getLogger(Rules.class);

    private final long generation;
    private final CasbinEngine engine;
    private final Map<String, String> digests;
    private final Optional<CasbinEngine> denials;
    private final boolean namesEveryone;
    private final Set<String> distinguishedNames;
    private final ConcurrentMap<Question, Boolean> answers = new ConcurrentHashMap<>();
    private final ConcurrentMap<Question, Boolean> denied = new ConcurrentHashMap<>();

    Rules(long generation, CasbinEngine engine) {
        this.generation = generation;
        this.engine = engine;
        this.digests = engine.digests();
        this.denials = engine.denials();
        this.namesEveryone = engine.namesEveryone();
        this.distinguishedNames = engine.distinguishedNames();
    }

    /// @param alias the subject under its distinguished name, if the policy spells that out. A
    ///   pattern that was written for short names must not match a distinguished one
    private record Question(
            Subject subject, Optional<Subject> alias, String object, Action action) {}

    private Question question(Subject subject, String object, Action action) {
        Optional<Subject> alias =
                subject.distinguishedName().filter(distinguishedNames::contains).map(Subject::new);
        return new Question(subject, alias, object, action);
    }

    long generation() {
        return generation;
    }

    Map<String, String> digests() {
        return digests;
    }

    boolean permit(Subject subject, String object, Action action) {
        Question question = question(subject, object, action);
        Boolean known = answers.get(question);
        return known != null ? known : ask(question, this::allows, answers).orElse(false);
    }

    /// Whether a line with the effect `deny` matches, and the model lets no other line override it.
    boolean deny(Subject subject, String object, Action action) {
        if (denials.isEmpty()) {
            return false;
        }
        Question question = question(subject, object, action);
        Boolean known = denied.get(question);
        return (known != null ? known : ask(question, this::matchesDenial, denied).orElse(true))
                && !permit(subject, object, action);
    }

    // The names under which the policy may know the subject.
    private List<String> names(Question question) {
        List<String> names = new ArrayList<>(List.of(question.subject.name()));
        question.alias.map(Subject::name).ifPresent(names::add);
        if (namesEveryone) {
            names.add(PrincipalName.EVERYONE);
        }
        return names;
    }

    // The model weighs the lines of one name. A denial for any other name wins.
    private boolean allows(Question question) {
        List<String> names = names(question);
        for (String name : names) {
            if (engine.permits(name, question.object, question.action)) {
                return names.stream()
                        .noneMatch(other -> !other.equals(name) && matchesDenial(other, question));
            }
        }
        return false;
    }

    private boolean matchesDenial(Question question) {
        return names(question).stream().anyMatch(name -> matchesDenial(name, question));
    }

    private boolean matchesDenial(String subject, Question question) {
        return denials.isPresent()
                && denials.get().matches(subject, question.object, question.action);
    }

    /// The policy's entries that take effect, each tested with an object that matches it.
    List<AclEntry> entries() {
        return engine.entries()
                .filter(one ->
                        PrincipalName.orSame(one.subject().name()).equals(one.subject().name()))
                .filter(one ->
                        one.isAllowed()
                                == permit(one.subject(), example(one.object()), one.action()))
                .toList();
    }

    private static String example(String object) {
        return object.equals(Authorizer.EVERYTHING) ? object : object.replace("*", "_any_");
    }

    // Empty if the model fails.
    private static Optional<Boolean> ask(
            Question question, Predicate<Question> model, ConcurrentMap<Question, Boolean> cache) {
        boolean answer;
        try {
            answer = model.test(question);
        } catch (RuntimeException failure) { // an expression in the model may throw anything
            logger.error(
                    "denied {}, because the Casbin model failed: {}",
                    question,
                    AccessModel.reason(failure));
            return Optional.empty();
        }
        if (cache.size() >= MAX_ANSWERS) {
            cache.clear();
        }
        cache.put(question, answer);
        return Optional.of(answer);
    }

    int cachedAnswers() {
        return answers.size();
    }
}
