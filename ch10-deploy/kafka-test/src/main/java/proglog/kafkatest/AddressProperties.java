package proglog.kafkatest;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The system properties that have a broker's address while its test class runs. Classes may end in
/// any order: the latest of those that run counts. Thread-safe.
final class AddressProperties {

    // Both are guarded by the class.
    private static final Map<Class<?>, Map<String, String>> BY_CLASS = new LinkedHashMap<>();
    private static final Map<String, Optional<String>> FORMER = new HashMap<>();

    private AddressProperties() {}

    static synchronized void set(Class<?> testClass, Map<String, String> properties) {
        for (String name : properties.keySet()) {
            FORMER.putIfAbsent(name, Optional.ofNullable(System.getProperty(name)));
        }
        BY_CLASS.remove(testClass);
        BY_CLASS.put(testClass, properties);
        properties.forEach(System::setProperty);
    }

    static synchronized void clear(Class<?> testClass) {
        Map<String, String> own = BY_CLASS.remove(testClass);
        if (own == null) {
            return;
        }
        Map<String, String> remaining = new HashMap<>();
        BY_CLASS.values().forEach(remaining::putAll);
        for (String name : own.keySet()) {
            Optional.ofNullable(remaining.get(name))
                    .or(() -> Optional.ofNullable(FORMER.remove(name)).orElseThrow())
                    .ifPresentOrElse(
                            value -> System.setProperty(name, value),
                            () -> System.clearProperty(name));
        }
    }
}
