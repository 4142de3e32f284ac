package proglog.course.client;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Takes the reader's counters to where two billion calls would, which no check has the time to
/// make. It requires no design: an `int` is a counter only if it grows by one with each call.
final class Counters {

    private static final int CALLS = 300; // so that a number that starts again at 0 is no counter

    private record Counter(IntSupplier value, IntConsumer setter) {}

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Counter> found = new ArrayList<>();

    private Counters() {}

    /// Sets each counter of `call` that `owner` can reach to just below the largest `int`.
    static void windForward(Object owner, Runnable call) {
        Counters counters = new Counters();
        counters.visit(owner);
        int[] before = counters.found.stream().mapToInt(one -> one.value().getAsInt()).toArray();
        for (int i = 0; i < CALLS; i++) {
            call.run();
        }
        for (int i = 0; i < before.length; i++) {
            Counter counter = counters.found.get(i);
            if (counter.value().getAsInt() - before[i] == CALLS) {
                counter.setter().accept(Integer.MAX_VALUE - 1);
            }
        }
    }

    private void visit(@Nullable Object object) {
        if (object == null || !seen.add(object)) {
            return;
        }
        if (object instanceof AtomicInteger atomic) {
            found.add(new Counter(atomic::get, atomic::set));
        } else if (object.getClass().getName().startsWith("mylog.")) {
            for (Field field : object.getClass().getDeclaredFields()) {
                field.setAccessible(true);
                if (field.getType() == int.class) {
                    found.add(
                            new Counter(
                                    () -> (int) get(field, object),
                                    value -> set(field, object, value)));
                } else {
                    visit(get(field, object));
                }
            }
        }
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void set(Field field, Object owner, int value) {
        try {
            field.setInt(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
