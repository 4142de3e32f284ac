package proglog.security;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.casbin.jcasbin.model.Assertion;
import org.casbin.jcasbin.model.Model;
import proglog.text.VisibleText;

/// A valid model in Casbin's format: it defines what the lines of a policy mean. Immutable.
///
/// jCasbin accepts almost any text as a model, and then fails or allows everything when it is
/// asked. So this class rejects what jCasbin would ignore.
final class AccessModel {

    private static final List<String> REQUEST = List.of("r_sub", "r_obj", "r_act");
    private static final List<String> IN_A_POLICY = List.of("p_sub", "p_obj", "p_act");
    static final String UNKNOWN_SUBJECT = "a subject that no policy names";

    private final String text;
    private final Map<String, List<String>> fields; // of policy lines, by their first word: p, g

    private AccessModel(String text, Map<String, List<String>> fields) {
        this.text = text;
        this.fields = fields;
    }

    static AccessModel parse(Path file, String saved) throws AccessListException {
        // jCasbin takes a line of spaces, or an indented comment, for a broken definition.
        String text = saved.lines().map(String::strip).collect(Collectors.joining("\n"));
        checkSyntax(file, text);
        try {
            Model model = Model.newModelFromString(text);
            checkDefinitions(file, model);
            // Such as "allowed unless denied", or a typo like m = true: both are valid in Casbin.
            if (CasbinEngine.over(text, List.of()).permitsSomething(UNKNOWN_SUBJECT)) {
                throw AccessListException.of(file, "allows every client what no policy allows");
            }
            return new AccessModel(text, fields(model));
        } catch (RuntimeException invalid) { // jCasbin throws many types
            throw AccessListException.of(file, reason(invalid));
        }
    }

    /// Rejects what jCasbin ignores: unknown sections, and a second definition of a name.
    private static void checkSyntax(Path file, String text) throws AccessListException {
        Set<String> defined = new HashSet<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("[") && !isKnownSection(line)) {
                throw AccessListException.at(
                        file, i + 1, "unknown section " + VisibleText.brief(line));
            }
            String name = line.replaceFirst("=.*", "").strip();
            if (name.matches("[rpgem]\\d*") && line.contains("=") && !defined.add(name)) {
                throw AccessListException.at(file, i + 1, "a second '%s ='".formatted(name));
            }
        }
        if (defined.isEmpty()) {
            throw AccessListException.of(file, "no definitions: is it a model in Casbin's format?");
        }
    }

    private static boolean isKnownSection(String line) {
        return line.endsWith("]")
                && Model.sectionNameMap.containsValue(line.substring(1, line.length() - 1));
    }

    private static void checkDefinitions(Path file, Model model) throws AccessListException {
        for (String key : Model.requiredSections) {
            if (!model.model.getOrDefault(key, Map.of()).containsKey(key)) {
                String section = Model.sectionNameMap.get(key);
                throw AccessListException.of(file, "no '%s =' in [%s]".formatted(key, section));
            }
        }
        if (!tokens(model, "r").equals(REQUEST)) {
            throw AccessListException.of(file, "a request is 'r = sub, obj, act'");
        }
        if (!tokens(model, "p").containsAll(IN_A_POLICY)) {
            throw AccessListException.of(file, "a policy has at least 'p = sub, obj, act'");
        }
    }

    private static List<String> tokens(Model model, String key) {
        Assertion definition = model.model.getOrDefault(key, Map.of()).get(key);
        return definition == null ? List.of() : Arrays.asList(definition.tokens);
    }

    private static Map<String, List<String>> fields(Model model) {
        Map<String, List<String>> fields = new HashMap<>();
        Map<String, Assertion> roles = model.model.getOrDefault("g", Map.of());
        roles.forEach(
                (type, definition) -> fields.put(type, List.of(definition.value.split(",", -1))));
        fields.put("p", tokens(model, "p"));
        return Map.copyOf(fields);
    }

    /// The message of an exception that jCasbin has thrown, on one line.
    static String reason(RuntimeException failure) {
        String message = failure.getMessage();
        return VisibleText.brief(message == null ? failure.getClass().getSimpleName() : message);
    }

    /// The fields of policy lines that begin with `type`; empty if the model defines none.
    List<String> fieldsOf(String type) {
        return fields.getOrDefault(type, List.of());
    }

    /// Whether the matcher has a function such as `regexMatch`, with patterns other than `*`.
    boolean hasOwnPatterns() {
        return text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.replaceAll("\\b(keyMatch|some|where) *\\(|\\bg\\( *r\\.sub", ""))
                .anyMatch(line -> line.matches(".*\\w\\(.*"));
    }

    CasbinEngine engine(List<String> policy) {
        return CasbinEngine.over(text, policy);
    }
}
