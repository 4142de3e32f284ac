package proglog.suite;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The classes that are still to be run, the longest of a host first. For many threads.
final class Backlog {

    private static final Duration START = Duration.ofSeconds(20); // what another JVM costs

    private final Map<Host, Deque<TestClass>> waiting = new HashMap<>();
    private final Map<Host, Integer> workers = new HashMap<>();
    private final Map<TestClass, Duration> expected = new HashMap<>();
    private final Set<Module> begun = new HashSet<>();

    /// @param known how long classes took the last time, by name
    Backlog(List<TestClass> tests, Map<String, Duration> known, Function<Module, Host> hosts) {
        for (TestClass test : tests) {
            expected.put(test, known.getOrDefault(test.name(), guess(test)));
        }
        tests.stream()
                .sorted(Comparator.comparing(expected::get).reversed())
                .forEach(test ->
                        waiting.computeIfAbsent(hosts.apply(test.module()), _ -> new ArrayDeque<>())
                                .add(test));
    }

    private static Duration guess(TestClass test) {
        if (test.tags().contains("longest")) {
            return Duration.ofMinutes(10); // begins first, so that no other class is waited for
        }
        if (test.tags().contains("minutes")) {
            return Duration.ofMinutes(3);
        }
        if (test.tags().contains("cluster") || test.tags().contains(TestClass.EXTERNAL)) {
            return Duration.ofSeconds(15);
        }
        return Duration.ofSeconds(test.tags().contains("seconds") ? 4 : 1);
    }

    /// The host that another JVM helps most, if any. Each JVM loads and compiles the same classes
    /// again, so a host gets a second JVM only after all hosts have begun.
    synchronized Optional<Host> join() {
        Optional<Host> chosen =
                waiting.keySet().stream()
                        .filter(host -> !waiting(host).isEmpty())
                        .filter(host -> workers(host) == 0 || share(host).compareTo(START) > 0)
                        .max(
                                Comparator.comparing((Host host) -> workers(host) == 0)
                                        .thenComparing(this::share));
        chosen.ifPresent(host -> workers.merge(host, 1, Integer::sum));
        return chosen;
    }

    // The work that one more JVM would get.
    private Duration share(Host host) {
        return left(host).dividedBy(workers(host) + 1L);
    }

    /// Takes a class for a JVM of `host` that has run classes of the modules `warm`. It is the
    /// longest class of those modules, else of a module that no JVM has begun, else of any.
    synchronized Optional<TestClass> next(Host host, Set<Module> warm) {
        Deque<TestClass> tests = waiting(host);
        Optional<TestClass> next =
                tests.stream()
                        .filter(test -> warm.contains(test.module()))
                        .findFirst()
                        .or(() ->
                                tests.stream()
                                        .filter(test -> !begun.contains(test.module()))
                                        .findFirst())
                        .or(() -> tests.stream().findFirst());
        next.ifPresent(tests::remove);
        next.map(TestClass::module).ifPresent(begun::add);
        return next;
    }

    synchronized void leave(Host host) {
        workers.merge(host, -1, Integer::sum);
    }

    private Deque<TestClass> waiting(Host host) {
        return waiting.getOrDefault(host, new ArrayDeque<>());
    }

    private int workers(Host host) {
        return workers.getOrDefault(host, 0);
    }

    private Duration left(Host host) {
        return waiting(host).stream()
                .map(test -> expected.getOrDefault(test, Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }
}
