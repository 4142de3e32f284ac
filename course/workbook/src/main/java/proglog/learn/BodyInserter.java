package proglog.learn;

import java.util.HashMap;
import java.util.Map;

/// Puts bodies for the reference's methods into a reader's file. Immutable.
///
/// Readers may delete the private methods of a starter. One that is needed again is added behind
/// the last method of its class.
record BodyInserter(Source own, Source reference) {

    /// The reader's file with these bodies, by method of the reference.
    String with(Map<Method, String> bodies) {
        Source file = own;
        for (Method method : bodies.keySet()) {
            file = withParametersOf(method, file);
        }
        return new BodyInserter(file, reference).insert(bodies);
    }

    // The reader or a later version may have renamed a parameter.
    private static Source withParametersOf(Method asked, Source file) {
        Method place = file.find(asked).orElse(asked);
        if (place.variables().equals(asked.variables())) {
            return file;
        }
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < asked.variables().size(); i++) {
            names.put(place.variables().get(i), asked.variables().get(i));
        }
        String text = file.text();
        int list = text.lastIndexOf('(', place.body());
        String renamed = Tokens.renamed(text.substring(list, place.body()), names);
        return Source.parse(
                file.name(), text.substring(0, list) + renamed + text.substring(place.body()));
    }

    private String insert(Map<Method, String> bodies) {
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

    private Method lastOf(String type) {
        return own.methods().stream()
                .filter(method -> method.type().equals(type))
                .reduce((_, last) -> last)
                .orElseThrow(() ->
                        new StuckException(
                                "%s has no class %s any more".formatted(own.name(), type)));
    }
}
