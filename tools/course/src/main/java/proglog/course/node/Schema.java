package proglog.course.node;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.custom.Quantity;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import proglog.course.Story;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Compares a manifest with the classes of Kubernetes' Java client. Their own validation names no
/// path, and takes a number for a string.
final class Schema {

    private static final String MODELS = "io.kubernetes.client.openapi.models.V1";
    private static final Map<String, String> VERSIONS =
            Map.of(
                    "Deployment", "apps/v1",
                    "StatefulSet", "apps/v1",
                    "PodDisruptionBudget", "policy/v1",
                    "Service", "v1",
                    "ConfigMap", "v1",
                    "PersistentVolumeClaim", "v1",
                    "ServiceAccount", "v1");
    private static final Map<String, String> VALUES = // by the end of the path
            Map.of(
                    "podManagementPolicy", "OrderedReady|Parallel",
                    "updateStrategy.type", "RollingUpdate|OnDelete",
                    "imagePullPolicy", "IfNotPresent|Never|Always",
                    "restartPolicy", "Always",
                    "protocol", "TCP|UDP",
                    "whenUnsatisfiable", "ScheduleAnyway|DoNotSchedule",
                    "livenessProbe.successThreshold", "1",
                    "metadata.name", "[-.a-z0-9]+",
                    "volumeMounts[].name", "[-a-z0-9]+",
                    "ports[].name", "[-a-z0-9]+");
    private static final Pattern NOT_PLAYED =
            Pattern.compile(
                    "\\.(namespace|initContainers|containers..\\.(command|args)|podAffinity|ordinals"
                        + "|node(Name|Selector|Affinity)|host(Network|Port)|dnsPolicy|volumeMode)$");

    private Schema() {}

    /// Throws a [Story] unless Kubernetes accepts `object`, and removes its fields that are null.
    static void check(String file, JsonNode object) {
        String kind = object.path("kind").asString("");
        require(
                VERSIONS.containsKey(kind),
                "%s has the kind '%s'; the checks know %s"
                        .formatted(file, kind, new TreeMap<>(VERSIONS).keySet()));
        require(
                object.path("apiVersion").asString("").equals(VERSIONS.get(kind)),
                "%s: a %s needs apiVersion: %s".formatted(file, kind, VERSIONS.get(kind)));
        require(object.at("/metadata/name").isString(), file + ": metadata.name is missing");
        try {
            check(file + ": " + kind, object, Class.forName(MODELS + kind));
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void check(String path, JsonNode value, Type type)
            throws ReflectiveOperationException {
        if (NOT_PLAYED.matcher(path).find()) {
            throw new Story(path + " is more than the checks can play.", List.of(), "Remove it.");
        }
        if (type instanceof ParameterizedType many) {
            boolean isList = many.getRawType() == List.class;
            require(
                    isList ? value.isArray() : value.isObject(),
                    path + (isList ? " must be a list, with a dash for each" : " must be a map"));
            for (JsonNode element : value) {
                check(path + "[]", element, many.getActualTypeArguments()[isList ? 0 : 1]);
            }
        } else if (type.getTypeName().startsWith(MODELS)) {
            require(value.isObject(), path + " must be a map");
            checkFields(path, ((ObjectNode) value).removeNulls(), (Class<?>) type);
        } else if (type == Integer.class || type == Long.class) {
            require(value.isIntegralNumber(), path + " must be a number");
        } else if (type == Boolean.class) {
            require(value.isBoolean(), path + " must be true or false");
        } else if (type == Quantity.class) {
            String quantity = "\\d*\\.?\\d+([mkMGT]|[KMGT]i|[eE]\\d+)?";
            require(value.asString("").matches(quantity), path + " must be like 1Gi or 500m");
        } else {
            boolean isNumber = type == IntOrString.class && value.isIntegralNumber();
            require(value.isValueNode(), path + " must be a single value, and is " + value);
            require(value.isString() || isNumber, path + " must be a string; put it in quotes");
        }
        VALUES.forEach((end, values) -> {
            if (path.endsWith("." + end) && !value.asString("").matches(values)) {
                throw refusal("%s is %s, and must be %s".formatted(path, value, values));
            }
        });
    }

    private static void checkFields(String path, JsonNode object, Class<?> model)
            throws ReflectiveOperationException {
        Map<String, Type> fields = new TreeMap<>();
        for (Field field : model.getDeclaredFields()) {
            SerializedName name = field.getAnnotation(SerializedName.class);
            if (name != null) {
                fields.put(name.value(), field.getGenericType());
            }
        }
        for (String name : object.propertyNames()) {
            Type type = fields.get(name);
            if (type == null) {
                throw refusal("%s has no field %s, only %s".formatted(path, name, fields.keySet()));
            }
            check(path + "." + name, object.path(name), type);
        }
        for (Object name : (Set<?>) model.getField("openapiRequiredFields").get(null)) {
            require(object.has(name.toString()), "%s.%s is missing".formatted(path, name));
        }
    }

    static void require(boolean isSo, String otherwise) {
        if (!isSo) {
            throw refusal(otherwise);
        }
    }

    static Story refusal(String why) {
        return new Story("The manifests are rejected.", List.of(), why.strip() + ".");
    }
}
