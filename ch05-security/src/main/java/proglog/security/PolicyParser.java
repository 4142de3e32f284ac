package proglog.security;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.text.VisibleText;

/// Parses a policy file. It rejects a line that no request can match, or that does not do what it
/// appears to.
///
/// jCasbin ignores such lines silently, so a typo would deny a right, or fail to deny one. Not
/// thread-safe.
final class PolicyParser {

    private static final Logger logger = LoggerFactory.getLogger(PolicyParser.class);
    private static final String LITERAL_STAR =
            "a * in a subject is no pattern: write one line for each client, User:* for all of"
                    + " them, or CN=*.<domain> for a wildcard certificate";

    private final Path file;
    private final AccessModel model;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> named = new HashSet<>(); // in policies, and as members of roles
    private final Map<String, Integer> roles = new LinkedHashMap<>(); // with their line numbers
    private final Map<PolicyLine, PolicyLine.Verdict> verdicts = new HashMap<>(); // no subjects
    private final List<NoClient> noClients = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /// A subject that names no client, and so must be a role.
    private record NoClient(int line, String subject, String problem) {}

    private PolicyParser(Path file, AccessModel model) {
        this.file = file;
        this.model = model;
    }

    /// The policy lines of `text`, all valid, in jCasbin's format.
    static List<String> parse(Path file, String text, AccessModel model)
            throws AccessListException {
        PolicyParser policy = new PolicyParser(file, model);
        List<String> raw = text.lines().map(String::strip).toList();
        PolicyCsv format =
                raw.stream()
                        .filter(PolicyParser::isPolicy)
                        .findFirst()
                        .map(PolicyCsv::detect)
                        .orElse(new PolicyCsv(','));
        for (int i = 0; i < raw.size(); i++) {
            if (isPolicy(raw.get(i))) {
                policy.add(policy.split(raw.get(i), format, i + 1), i + 1);
            }
        }
        policy.checkRoles();
        policy.warnings.forEach(warning -> logger.warn("{}", VisibleText.brief(warning)));
        return policy.lines;
    }

    // Spreadsheets write an empty row as commas, may put a comment into quotes, and may begin the
    // file with `sep=;`.
    private static boolean isPolicy(String line) {
        return !line.matches("[,;\"\\s]*|sep=.?")
                && !line.startsWith("#")
                && !line.startsWith("\"#");
    }

    private void add(List<String> fields, int number) throws AccessListException {
        String type = fields.getFirst();
        List<String> values = fields.subList(1, fields.size());
        checkFields(type, values, number);
        int subject = type.equals("p") ? model.fieldsOf(type).indexOf("p_sub") : 0;
        addUnderPlainName(type, values, subject, number);
        if (type.equals("p")) {
            checkEffect(new PolicyLine(model, values), number);
            named.addAll(values);
        } else {
            named.add(values.getFirst());
            roles.putIfAbsent(values.get(1), number);
            if (PrincipalName.looksLikePattern(values.getFirst())) {
                noClients.add(new NoClient(number, values.getFirst(), LITERAL_STAR));
            }
        }
        lines.add(PolicyCsv.line(type, values));
    }

    // The line also stays as it is, for a role or a certificate with that very name.
    private void addUnderPlainName(String type, List<String> values, int subject, int number) {
        String spelled = values.get(subject);
        try {
            List<String> plain = new ArrayList<>(values);
            plain.set(subject, PrincipalName.of(spelled));
            if (!plain.equals(values)) {
                lines.add(PolicyCsv.line(type, plain));
                named.add(plain.get(subject));
            } else if (spelled.matches("(?i)(user|group):.*")
                    && !spelled.equals(PrincipalName.EVERYONE)) {
                String problem = "%s matches no client: write User:<name>".formatted(spelled);
                noClients.add(new NoClient(number, spelled, problem));
            }
        } catch (IllegalArgumentException unusable) {
            if (!model.hasOwnPatterns()) {
                noClients.add(
                        new NoClient(number, spelled, "can never match: " + unusable.getMessage()));
            }
        }
    }

    private List<String> split(String line, PolicyCsv format, int number)
            throws AccessListException {
        try {
            return format.split(line);
        } catch (IllegalArgumentException _) {
            throw AccessListException.at(file, number, "not comma-separated: check its quotes");
        }
    }

    private void checkFields(String type, List<String> values, int number)
            throws AccessListException {
        List<String> names = model.fieldsOf(type);
        if (names.isEmpty()) {
            throw AccessListException.at(
                    file,
                    number,
                    "begins with '%s', which the model does not define"
                            .formatted(VisibleText.brief(type)));
        }
        if (values.size() != names.size()) {
            throw AccessListException.at(
                    file,
                    number,
                    "%s fields after '%s', not %s".formatted(values.size(), type, names.size()));
        }
        if (values.stream().anyMatch(String::isBlank)) {
            throw AccessListException.at(file, number, "a field is empty");
        }
        int effect = names.indexOf("p_eft");
        if (effect >= 0 && !Set.of("allow", "deny").contains(values.get(effect))) {
            throw AccessListException.at(
                    file,
                    number,
                    "the effect is allow or deny, not " + VisibleText.brief(values.get(effect)));
        }
    }

    private void checkEffect(PolicyLine line, int number) throws AccessListException {
        PolicyLine.Verdict verdict;
        try {
            verdict = verdicts.computeIfAbsent(line.with("p_sub", ""), PolicyLine::verdict);
        } catch (RuntimeException invalid) { // such as a malformed pattern
            throw AccessListException.at(file, number, AccessModel.reason(invalid));
        }
        if (!verdict.isValid()) {
            throw AccessListException.at(
                    file, number, VisibleText.brief(verdict.problem().orElseThrow()));
        }
        verdict.problem().ifPresent(problem -> warn(number, problem));
        if (line.hasLiteralStarInSubject()) {
            noClients.add(new NoClient(number, line.subject(), LITERAL_STAR));
        }
    }

    private void warn(int number, String problem) {
        warnings.add("%s:%s: %s".formatted(file, number, problem));
    }

    private void checkRoles() throws AccessListException {
        if (lines.isEmpty()) {
            throw AccessListException.of(file, "no policies: no client could do anything");
        }
        for (NoClient one : noClients) {
            if (!roles.containsKey(one.subject())) {
                throw AccessListException.at(file, one.line(), VisibleText.brief(one.problem()));
            }
        }
        for (Map.Entry<String, Integer> role : roles.entrySet()) {
            if (!named.contains(role.getKey())) {
                throw AccessListException.at(
                        file,
                        role.getValue(),
                        "no policy names " + VisibleText.brief(role.getKey()));
            }
        }
    }
}
