package proglog.learn;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Puts bodies for the reference's methods into a reader's file. Immutable.
///
/// Readers may delete the private methods of a starter. One that is needed again is added behind
/// the last method of its class.
record BodyInserter(Source own, Source reference) {

    /// The reader's file with these bodies, by method of the reference.
    String with(Map<Method, String> bodies) {
        Map<Method, String> here = new HashMap<>();
        bodies.forEach(
                (method, body) -> own.find(method).ifPresent(place -> here.put(place, body)));
        for (Method method : reference.tasks()) {
            if (bodies.containsKey(method) && own.find(method).isEmpty()) {
                Method last = lastOf(method.type());
                String before = here.getOrDefault(last, own.body(last));
                here.put(last, before + "\n\n" + reference.head(method) + bodies.get(method));
            }
        }
        return own.with(here);
    }

    /// The reference's private methods that the reader has deleted, and that `bodies` call.
    Set<Method> neededBy(Collection<String> bodies) {
        StringBuilder code = new StringBuilder(String.join("\n", bodies));
        Set<Method> needed = new HashSet<>();
        List<Method> deleted =
                reference.tasks().stream().filter(method -> !own.names(method)).toList();
        for (int before = -1; before < needed.size(); ) { // one may call another
            before = needed.size();
            for (Method method : deleted) {
                if (method.isCalledIn(code) && needed.add(method)) {
                    code.append(reference.body(method));
                }
            }
        }
        return needed;
    }

    private Method lastOf(String type) {
        return own.methods().stream()
                .filter(method -> method.type().equals(type))
                .reduce((_, last) -> last)
                .orElseThrow(() ->
                        new StuckException(
                                "%s has no class %s any more".formatted(own.name(), type)));
    }
}
