package proglog.consensus.jraft;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A private field of JRaft or its Disruptor, for which they have no method. With a version that
/// lacks the field, no group starts.
record PrivateField(Object owner, Field field) {

    // Each search copies all fields of a class, and a node opens thousands of groups.
    private static final Map<Class<?>, Map<String, Field>> FOUND = new ConcurrentHashMap<>();

    /// The field `name` that `owner` has or inherits.
    static PrivateField of(Object owner, String name) {
        return new PrivateField(
                owner,
                FOUND.computeIfAbsent(owner.getClass(), _ -> new ConcurrentHashMap<>())
                        .computeIfAbsent(name, _ -> find(owner, name)));
    }

    private static Field find(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new IllegalStateException(
                "this version of JRaft is not known: %s has no field %s"
                        .formatted(owner.getClass(), name));
    }

    /// The private method `name` of `type`, which has no parameters.
    static Method method(Class<?> type, String name) {
        try {
            Method method = type.getDeclaredMethod(name);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(
                    "this version of JRaft is not known: %s has no method %s".formatted(type, name),
                    e);
        }
    }

    /// The value at the end of a `path` of fields.
    static Object read(Object owner, String... path) {
        Object value = owner;
        try {
            for (String name : path) {
                value = of(value, name).field.get(value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return value;
    }

    /// Makes the owner call `replacement`, with the arguments, instead of the method `name` of the
    /// field's value. The field's type must be an interface.
    void override(String name, Consumer<Object[]> replacement) {
        overrideResult(
                name,
                arguments -> {
                    replacement.accept(arguments);
                    return null;
                });
    }

    /// The same for a method with a result.
    void overrideResult(String name, Function<Object[], @Nullable Object> replacement) {
        Class<?> type = field.getType();
        if (Stream.of(type.getMethods()).noneMatch(method -> method.getName().equals(name))) {
            throw new IllegalStateException(
                    "this version of JRaft is not known: %s has no method %s"
                            .formatted(type, name));
        }
        Object value = read(owner, field.getName());
        InvocationHandler handler =
                (_, method, arguments) -> {
                    try {
                        return method.getName().equals(name)
                                ? replacement.apply(arguments)
                                : method.invoke(value, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        set(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    void set(Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
