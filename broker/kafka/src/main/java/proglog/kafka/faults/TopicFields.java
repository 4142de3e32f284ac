package proglog.kafka.faults;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Message;

/// Finds one topic in a request or a response. Kafka's generated classes share no interface for
/// that, but their getters have regular names. Immutable.
///
/// @param id empty if there is no such topic now
record TopicFields(String name, Optional<Uuid> id) {

    private static final Set<String> OF_TOPIC = Set.of("name", "topic", "topicName", "topicId");
    private static final Set<String> OF_NAMES = Set.of("topicNames", "subscribedTopicNames");

    /// Whether a request of this kind can name a topic.
    static boolean exist(ApiKeys api) {
        return exist(api.messageType.newRequest().getClass());
    }

    private static boolean exist(Class<?> type) {
        return lists(type).anyMatch(list -> holdsTopics(list) || exist(element(list)));
    }

    /// The lists of topics in `message`, at any depth and in a fixed order. They are not copies.
    static List<Collection<Object>> in(Object message) {
        List<Collection<Object>> found = new ArrayList<>();
        lists(message.getClass())
                .forEach(list -> {
                    @SuppressWarnings("unchecked") // a caller adds only entries of the same list
                    var entries = (Collection<Object>) get(list, message).orElse(new ArrayList<>());
                    if (holdsTopics(list)) {
                        found.add(entries);
                    } else {
                        entries.forEach(entry -> found.addAll(in(entry)));
                    }
                });
        return found;
    }

    /// Whether `entry`, of such a list, is about this topic.
    boolean isIn(Object entry) {
        return entry instanceof Message
                ? keys(entry.getClass())
                        .flatMap(key -> get(key, entry).stream())
                        .anyMatch(value -> value.equals(name) || id.equals(Optional.of(value)))
                : entry.equals(name);
    }

    boolean isAnywhereIn(Object message) {
        return in(message).stream().flatMap(Collection::stream).anyMatch(this::isIn);
    }

    private static Stream<Method> getters(Class<?> type) {
        return Message.class.isAssignableFrom(type)
                ? Stream.of(type.getMethods())
                        .filter(one ->
                                one.getDeclaringClass() == type && one.getParameterCount() == 0)
                        .sorted(Comparator.comparing(Method::getName))
                : Stream.empty();
    }

    // A fetch names the topics that it no longer wants, too.
    private static Stream<Method> lists(Class<?> type) {
        return getters(type)
                .filter(one -> Collection.class.isAssignableFrom(one.getReturnType()))
                .filter(one -> !one.getName().equals("forgottenTopicsData"));
    }

    private static Stream<Method> keys(Class<?> entry) {
        return getters(entry).filter(one -> OF_TOPIC.contains(one.getName()));
    }

    private static boolean holdsTopics(Method list) {
        Class<?> entry = element(list);
        return OF_NAMES.contains(list.getName())
                || (entry.getSimpleName().matches(".*(Topic|Response).*")
                        && keys(entry).findAny().isPresent());
    }

    // A list is a List, or a generated collection that finds its entries by a key.
    private static Class<?> element(Method list) {
        Type type = list.getGenericReturnType();
        Type generic = type instanceof Class<?> keyed ? keyed.getGenericSuperclass() : type;
        return (Class<?>) ((ParameterizedType) generic).getActualTypeArguments()[0];
    }

    private static Optional<Object> get(Method getter, Object message) {
        try {
            return Optional.ofNullable(getter.invoke(message));
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("the topics of a message cannot be read", failure);
        }
    }
}
