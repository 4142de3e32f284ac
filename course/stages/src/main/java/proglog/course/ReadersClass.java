package proglog.course;

import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A class of the reader's, for a program of the course that has to compile without it. Only the
/// public members of its starter are called. A missing class or member throws what a blank one
/// does, an `UnsupportedOperationException`. Immutable.
///
/// @param name below `mylog`: `storage.FileLog`
public record ReadersClass(String name) {

    /// Calls the constructor that takes these arguments.
    public <T> T create(Class<T> result, Object... arguments) {
        try {
            return result.cast(
                    fitting(Stream.of(load().getConstructors()), arguments).newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    /// Calls a static method.
    public <T> T call(Class<T> result, String method, Object... arguments) {
        try {
            var named = Stream.of(load().getMethods()).filter(one -> one.getName().equals(method));
            return result.cast(fitting(named, arguments).invoke(null, arguments));
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    private Class<?> load() throws ClassNotFoundException {
        return Thread.currentThread().getContextClassLoader().loadClass("mylog." + name);
    }

    private static <E extends Executable> E fitting(Stream<E> members, Object[] arguments)
            throws NoSuchMethodException {
        return members.filter(one -> fits(one.getParameterTypes(), arguments))
                .findFirst()
                .orElseThrow(NoSuchMethodException::new);
    }

    private static boolean fits(Class<?>[] types, Object[] arguments) {
        return types.length == arguments.length
                && IntStream.range(0, types.length)
                        .allMatch(i -> types[i].isPrimitive() || types[i].isInstance(arguments[i]));
    }

    private RuntimeException unchecked(ReflectiveOperationException failure) {
        if (!(failure instanceof InvocationTargetException)) {
            return new UnsupportedOperationException(
                    "mylog.%s is missing, or lacks a public member of its starter".formatted(name),
                    failure);
        }
        return failure.getCause() instanceof RuntimeException thrown
                ? thrown
                : new IllegalStateException(failure.getCause());
    }
}
