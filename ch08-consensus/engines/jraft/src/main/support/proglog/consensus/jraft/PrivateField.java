package proglog.consensus.jraft;

import java.lang.reflect.Field;

/// A private field of JRaft or its Disruptor, for which they have no method. With a version that
/// lacks the field, no group starts.
record PrivateField(Object owner, Field field) {

    /// The field `name` that `owner` has or inherits.
    static PrivateField of(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return new PrivateField(owner, field);
                }
            }
        }
        throw new IllegalStateException(
                "this version of JRaft is not known: %s has no field %s"
                        .formatted(owner.getClass(), name));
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

    void set(Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
