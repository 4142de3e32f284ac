package proglog.course.node;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Compares the labels of a pod or a machine with a selector that the [Schema] has accepted.
final class Selectors {

    private Selectors() {}

    /// For a plain map of labels, as a Service has it.
    static boolean hasAll(Map<String, String> labels, JsonNode wanted) {
        return wanted.propertyStream()
                .allMatch(one -> one.getValue().asString().equals(labels.get(one.getKey())));
    }

    /// A selector that is missing selects nothing, and an empty one everything.
    static boolean selects(JsonNode selector, Map<String, String> labels) {
        return selector.isObject()
                && hasAll(labels, selector.path("matchLabels"))
                && selector.path("matchExpressions")
                        .valueStream()
                        .allMatch(one -> holds(one, labels));
    }

    private static boolean holds(JsonNode rule, Map<String, String> labels) {
        String label = labels.get(rule.path("key").asString());
        boolean isIn =
                rule.path("values").valueStream().anyMatch(one -> one.asString().equals(label));
        return switch (rule.path("operator").asString()) {
            case "In" -> isIn;
            case "NotIn" -> !isIn;
            case "Exists" -> label != null;
            case "DoesNotExist" -> label == null;
            default -> false; // Gt and Lt, and no label of a machine is a number
        };
    }
}
