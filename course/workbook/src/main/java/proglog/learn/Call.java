package proglog.learn;

import java.util.OptionalInt;

/// A call of a method, or a reference to one, as the parser sees it. Immutable.
///
/// @param arguments how many there are; unknown for a method reference
record Call(String name, OptionalInt arguments) {

    /// Whether this may mean `method`, as far as one can tell without types.
    boolean mayMean(Method method) {
        int parameters = method.parameters().size();
        return name.equals(method.name()) && arguments.orElse(parameters) == parameters;
    }
}
