package proglog.course.node;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import proglog.course.Story;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Judges one object as an API server does: its types by the classes of Kubernetes' Java client,
/// and its values by the [Rules]. The client's own validation names no path, and takes a number for
/// a string.
final class Schema {

    static final String REJECTED = "Kubernetes rejects the manifests.";
    static final String NUMBER = "[-+]?(\\d+\\.?\\d*|\\.\\d+)";

    private static final String MODELS = "io.kubernetes.client.openapi.models.V1";
    private static final Map<String, String> VERSIONS =
            Map.of(
                    "Deployment", "apps/v1",
                    "StatefulSet", "apps/v1",
                    "PodDisruptionBudget", "policy/v1",
                    "Service", "v1",
                    "ConfigMap", "v1",
                    "Secret", "v1",
                    "PersistentVolumeClaim", "v1",
                    "ServiceAccount", "v1");

    /// @param shown its path from the object
    /// @param paths its path from each type around it, for the [Rules]
    private record Place(String shown, List<String> paths) {

        Place then(String shownStep, String step) {
            return new Place(shown + shownStep, paths.stream().map(path -> path + step).toList());
        }

        Place ofType(String type) {
            return new Place(shown, Stream.concat(paths.stream(), Stream.of(type)).toList());
        }
    }

    private final String file;
    private final List<String> unchecked = new ArrayList<>();

    private Schema(String file) {
        this.file = file;
    }

    /// Throws a [Story] unless Kubernetes accepts `object`, and removes its fields that are unset.
    /// Returns the paths of the fields that the model does not judge.
    static List<String> check(String file, JsonNode object) {
        String kind = object.path("kind").asString("");
        require(
                VERSIONS.containsKey(kind),
                "%s has the kind '%s'; use only %s"
                        .formatted(file, kind, new TreeMap<>(VERSIONS).keySet()));
        require(
                object.path("apiVersion").asString("").equals(VERSIONS.get(kind)),
                "%s: a %s needs apiVersion: %s".formatted(file, kind, VERSIONS.get(kind)));
        var schema = new Schema(file);
        try {
            schema.check(new Place(kind, List.of()), object, Class.forName(MODELS + kind));
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
        return schema.unchecked;
    }

    private void check(Place place, JsonNode value, Type type) throws ReflectiveOperationException {
        String path = file + ": " + place.shown;
        if (Rules.TABLE.of(place.paths).contains("unplayable")) {
            throw objection(path + " is more than the model can play. Remove it");
        }
        Place typed = place;
        if (type instanceof ParameterizedType many) {
            checkValues(place, value, many);
        } else if (type.getTypeName().startsWith(MODELS)) {
            require(value.isObject(), path + " must be a map");
            typed = place.ofType(type.getTypeName().substring(MODELS.length()));
            checkFields(typed, (ObjectNode) value, (Class<?>) type);
        } else {
            checkScalar(path, value, type);
        }
        for (String rule : Rules.TABLE.of(typed.paths)) {
            Rules.TABLE.fault(rule, value).ifPresent(fault -> require(false, path + " " + fault));
        }
    }

    private void checkValues(Place place, JsonNode value, ParameterizedType many)
            throws ReflectiveOperationException {
        String path = file + ": " + place.shown;
        Type[] types = many.getActualTypeArguments();
        if (many.getRawType() == List.class) {
            require(value.isArray(), path + " must be a list, with a dash for each");
            for (int i = 0; i < value.size(); i++) {
                check(place.then("[" + i + "]", "[]"), value.get(i), types[0]);
            }
        } else {
            require(value.isObject(), path + " must be a map");
            for (var entry : ((ObjectNode) value).removeNulls().properties()) {
                check(place.then("." + entry.getKey(), "[]"), entry.getValue(), types[1]);
            }
        }
    }

    private static void checkScalar(String path, JsonNode value, Type type) {
        require(value.isValueNode(), path + " must be a single value, and is " + value);
        if (type == Integer.class
                || type == Long.class
                || (type == IntOrString.class && value.isNumber())) {
            require(
                    value.isIntegralNumber()
                            && (type == Long.class
                                    ? value.canConvertToLong()
                                    : value.canConvertToInt()),
                    "%s is %s, and must be a whole number without quotes or unit"
                            .formatted(path, value));
        } else if (type == Boolean.class) {
            require(value.isBoolean(), path + " must be true or false, without quotes");
        } else if (type == Quantity.class) {
            require(
                    value.asString("").matches(NUMBER + "([numkMGTPE]|[KMGTPE]i|[eE][-+]?\\d\\d?)?")
                            && amount(value.asString()).signum() >= 0,
                    "%s is %s, and must be like 512Mi, 1Gi or 500m".formatted(path, value));
        } else {
            require(value.isString(), path + " must be a string; put it in quotes");
        }
    }

    private void checkFields(Place place, ObjectNode object, Class<?> model)
            throws ReflectiveOperationException {
        String path = file + ": " + place.shown;
        Map<String, Type> fields = fields(model);
        for (String name : List.copyOf(object.propertyNames())) {
            Type type = fields.get(name);
            if (type == null) {
                throw rejection(
                        "%s has no field %s, only %s".formatted(path, name, fields.keySet()));
            }
            JsonNode value = object.path(name);
            // Only a claim tells an empty text from none: it then wants no storage class at all.
            boolean isBlank = type == String.class && value.asString("-").isEmpty();
            if (value.isNull() || (isBlank && !name.equals("storageClassName"))) {
                object.remove(name);
            } else {
                checkField(place.then("." + name, "." + name), value, type);
            }
        }
        for (Object name : (Set<?>) model.getField("openapiRequiredFields").get(null)) {
            require(object.has(name.toString()), "%s needs %s".formatted(path, name));
        }
    }

    private void checkField(Place place, JsonNode value, Type type)
            throws ReflectiveOperationException {
        check(place, value, type);
        List<String> rules = Rules.TABLE.of(place.paths);
        if ((rules.isEmpty() || rules.contains("unplayed"))
                && (value.isValueNode() || !value.isEmpty())) {
            unchecked.removeIf(inner -> inner.matches("\\Q" + place.shown + "\\E[.\\[].*"));
            unchecked.add(place.shown);
        }
    }

    private static Map<String, Type> fields(Class<?> model) {
        Map<String, Type> fields = new TreeMap<>();
        for (Field field : model.getDeclaredFields()) {
            SerializedName name = field.getAnnotation(SerializedName.class);
            if (name != null) {
                fields.put(name.value(), field.getGenericType());
            }
        }
        return fields;
    }

    /// The cores or bytes of a quantity such as `500m` or `1Gi`.
    static BigDecimal amount(String quantity) {
        return new Quantity(quantity).getNumber();
    }

    static void require(boolean isSo, String otherwise) {
        if (!isSo) {
            throw rejection(otherwise);
        }
    }

    static Story rejection(String why) {
        return new Story(REJECTED, List.of(), why.strip() + ".");
    }

    /// For manifests that Kubernetes would take.
    static Story objection(String why) {
        return new Story("The check cannot use these manifests.", List.of(), why + ".");
    }
}
