package proglog.oracle;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// Reads and changes the fields of any of Kafka's messages.
final class Fields {

    private static final Set<String> INTERNAL = Set.of("_unknownTaggedFields", "next", "prev");

    private Fields() {}

    /// The fields of `message` that are not null, by their names.
    static Map<String, Object> of(Message message) {
        Map<String, Object> values = new LinkedHashMap<>();
        try {
            for (Field field : message.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !INTERNAL.contains(field.getName())) {
                    field.setAccessible(true);
                    Optional.ofNullable(field.get(message))
                            .ifPresent(value -> values.put(field.getName(), value));
                }
            }
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
        return values;
    }

    static void set(Message message, String name, Object value) {
        try {
            Field field = message.getClass().getDeclaredField(name);
            field.setAccessible(true);
            field.set(message, value);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /// `message` and all messages within it.
    static Stream<Message> parts(Message message) {
        return Stream.concat(
                Stream.of(message),
                of(message).values().stream()
                        .flatMap(value ->
                                value instanceof Collection<?> all
                                        ? all.stream()
                                        : Stream.of(value))
                        .flatMap(value ->
                                value instanceof Message part ? parts(part) : Stream.empty()));
    }

    /// `value` on one line, without its empty fields and with long texts cut.
    static String show(Object value) {
        return switch (value) {
            case Message message ->
                    of(message).entrySet().stream()
                            .map(field -> field.getKey() + "=" + show(field.getValue()))
                            .filter(field ->
                                    !field.endsWith("=[]") && !field.endsWith("=" + Uuid.ZERO_UUID))
                            .collect(Collectors.joining(" ", "(", ")"));
            case Collection<?> all -> all.stream().map(Fields::show).toList().toString();
            case MemoryRecords records -> records.sizeInBytes() + " bytes";
            case byte[] bytes ->
                    new String(bytes, StandardCharsets.ISO_8859_1).replaceAll("[^ -~]+", "·");
            case String text when text.length() > 40 ->
                    "%s…(%s)".formatted(text.substring(0, 12), text.length());
            default -> value.toString();
        };
    }
}
