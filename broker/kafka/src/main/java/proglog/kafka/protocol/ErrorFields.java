package proglog.kafka.protocol;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;

/// Finds the error codes of a response, at any depth. Kafka's generated classes share no interface
/// for them, but their setters have regular names. Thread-safe.
final class ErrorFields {

    private static final ClassValue<ErrorFields> OF_TYPE =
            new ClassValue<>() {
                @Override
                protected ErrorFields computeValue(Class<?> type) {
                    return new ErrorFields(type);
                }
            };

    private final List<Code> codes = new ArrayList<>();
    private final List<Method> lists = new ArrayList<>(); // getters of the message's parts

    private record Code(Method getter, Method setter) {}

    private ErrorFields(Class<?> type) {
        for (Method setter : type.getDeclaredMethods()) {
            if (!setter.getName().startsWith("set") || setter.getReturnType() != type) {
                continue;
            }
            if (setter.getName().endsWith("ErrorCode")) {
                codes.add(new Code(getter(setter), setter));
            } else if (holdsMessages(setter.getGenericParameterTypes()[0])) {
                lists.add(getter(setter));
            }
        }
    }

    private static Method getter(Method setter) {
        String name = setter.getName();
        try {
            return setter.getDeclaringClass()
                    .getMethod(Character.toLowerCase(name.charAt(3)) + name.substring(4));
        } catch (NoSuchMethodException absent) {
            throw new IllegalStateException("%s has no getter".formatted(setter), absent);
        }
    }

    // A field of several messages is a List, or a generated collection that finds them by a key.
    private static boolean holdsMessages(Type field) {
        Type collection = field instanceof Class<?> keyed ? keyed.getGenericSuperclass() : field;
        return collection instanceof ParameterizedType generic
                && generic.getActualTypeArguments()[0] instanceof Class<?> element
                && Message.class.isAssignableFrom(element);
    }

    /// Replaces each error of `response`, except for `NONE`, with the result of `replacement`.
    static void replace(Object response, UnaryOperator<Errors> replacement) {
        ErrorFields fields = OF_TYPE.get(response.getClass());
        try {
            for (Code field : fields.codes) {
                short code = (short) field.getter().invoke(response);
                if (code != Errors.NONE.code()) {
                    field.setter().invoke(response, replacement.apply(Errors.forCode(code)).code());
                }
            }
            for (Method list : fields.lists) {
                if (list.invoke(response) instanceof Iterable<?> parts) { // it may be null
                    parts.forEach(part -> replace(part, replacement));
                }
            }
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("the errors of a response cannot be read", failure);
        }
    }
}
