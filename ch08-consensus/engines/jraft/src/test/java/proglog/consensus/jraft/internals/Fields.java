package proglog.consensus.jraft.internals;

import java.lang.reflect.Field;

/// Reads private fields of JRaft.
public final class Fields {

    private Fields() {}

    public static Object read(PrivateMember field, Object owner) {
        return field.get(owner);
    }

    /// Reads a field that only tests need, and that is therefore no [PrivateMember].
    public static Object read(Class<?> type, String name, Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
