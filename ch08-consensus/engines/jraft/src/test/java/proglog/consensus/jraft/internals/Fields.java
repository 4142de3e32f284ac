package proglog.consensus.jraft;

import java.lang.reflect.Field;

/// Reads those fields of JRaft that only tests need, and that are therefore no `PrivateMember`.
public final class Fields {

    private Fields() {}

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
