package proglog.security;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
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
    private final ConcurrentMap<Question, Boolean> answers = new ConcurrentHashMap<>();

    Rules(long generation, CasbinEngine engine) {
        this.generation = generation;
        this.engine = engine;
        this.digests = engine.digests();
    }

    private record Question(Subject subject, String object, Action action) {}

    long generation() {
        return generation;
    }

    Map<String, String> digests() {
        return digests;
    }

    boolean permit(Subject subject, String object, Action action) {
        Question question = new Question(subject, object, action);
        Boolean known = answers.get(question);
        return known != null ? known : ask(question);
    }

    /// The policy's entries that take effect, each tested with an object that matches it.
    List<AclEntry> entries() {
        return engine.entries()
                .filter(one ->
                        one.isAllowed()
                                == permit(one.subject(), example(one.object()), one.action()))
                .toList();
    }

    private static String example(String object) {
        return object.equals(Authorizer.EVERYTHING) ? object : object.replace("*", "_any_");
    }

    private boolean ask(Question question) {
        boolean answer;
        try {
            answer = engine.permits(question.subject.name(), question.object, question.action);
        } catch (RuntimeException failure) { // an expression in the model may throw anything
            logger.error(
                    "denied {}, because the Casbin model failed: {}",
                    question,
                    AccessModel.reason(failure));
            return false;
        }
        if (answers.size() >= MAX_ANSWERS) {
            answers.clear();
        }
        answers.put(question, answer);
        return answer;
    }

    int cachedAnswers() {
        return answers.size();
    }
}
