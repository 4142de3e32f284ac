package proglog.kafkasuites.standin;

import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/// Implements a few methods of one of Kafka's large interfaces, by their names.
interface StandIn {

    @Nullable Object call(String method, Object[] arguments) throws Exception;

    @SuppressWarnings("ReferenceEquality") // this is the proxy's own equals
    static <T> T of(Class<T> type, StandIn methods) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) ->
                                switch (method.getName()) {
                                    case "hashCode" -> System.identityHashCode(self);
                                    case "equals" -> self == arguments[0];
                                    case "toString" -> "a stand-in for " + type.getSimpleName();
                                    default ->
                                            methods.call(
                                                    method.getName(),
                                                    arguments == null ? new Object[0] : arguments);
                                }));
    }
}
