package proglog.checks;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the dependencies between packages that are part of a cycle.
final class PackageCycles {

    private final Map<String, Map<String, Dependency>> uses = new TreeMap<>(); // from, to, example

    PackageCycles(JavaClasses classes) {
        for (JavaClass type : classes) {
            for (Dependency use : type.getDirectDependenciesFromSelf()) {
                JavaClass target = use.getTargetClass().getBaseComponentType();
                if (classes.contain(target.getName()) && !place(target).equals(place(type))) {
                    uses.computeIfAbsent(place(type), _ -> new TreeMap<>())
                            .putIfAbsent(place(target), use);
                }
            }
        }
    }

    /// Each such dependency as `a -> b`, with one line of code that causes it.
    SortedMap<String, String> edges() {
        SortedMap<String, String> edges = new TreeMap<>();
        uses.forEach((from, targets) ->
                targets.forEach((to, example) -> {
                    if (reachableFrom(to).contains(from)) {
                        edges.put(from + " -> " + to, example.getDescription());
                    }
                }));
        return edges;
    }

    private Set<String> reachableFrom(String start) {
        Set<String> reached = new HashSet<>();
        Queue<String> next = new ArrayDeque<>(Set.of(start));
        while (!next.isEmpty()) {
            String place = next.remove();
            if (reached.add(place)) {
                next.addAll(uses.getOrDefault(place, Map.of()).keySet());
            }
        }
        return reached;
    }

    // `proglog.consensus` is split over two jars: every engine uses one half, and the other half
    // uses every engine.
    private static String place(JavaClass type) {
        String source = type.getSource().orElseThrow().getUri().toString();
        boolean isEngineApi =
                source.contains("ch08-engine-api") || source.contains("/engines/api/");
        return type.getPackageName() + (isEngineApi ? " (engine API)" : "");
    }
}
