package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BacklogTest {

    @Test
    void aHostGetsASecondJvmOnlyAfterAllHostsHaveBegun() {
        List<TestClass> tests =
                Stream.of("a", "a", "a", "b")
                        .map(name -> new Module(Path.of("root"), name))
                        .map(module -> new TestClass(module, "ATest", Set.of("cluster"), false))
                        .toList();
        Host longest = Host.alone(tests.getFirst().module());
        Backlog backlog = new Backlog(tests, Map.of(), Host::alone);

        assertThat(backlog.join()).contains(longest);
        assertThat(backlog.join().orElseThrow()).isNotEqualTo(longest);
        assertThat(backlog.join()).contains(longest);
        assertThat(backlog.join()).as("a third JVM would not pay").isEmpty();
    }

    @Test
    void theLongestClassOfTheLongestModuleIsFirst() {
        Module one = new Module(Path.of("root"), "ch01-http-log");
        Module two = new Module(Path.of("root"), "ch03-storage");
        TestClass known = new TestClass(one, "a.KnownTest", Set.of(), false);
        TestClass cluster = new TestClass(two, "a.ClusterTest", Set.of("cluster"), false);
        TestClass quick = new TestClass(two, "a.QuickTest", Set.of(), false);
        Backlog backlog =
                new Backlog(
                        List.of(quick, known, cluster),
                        Map.of("a.KnownTest", Duration.ofSeconds(2)),
                        Host::alone);

        assertThat(backlog.join()).contains(Host.alone(two));
        assertThat(backlog.next(Host.alone(two), Set.of())).contains(cluster);
        assertThat(backlog.join()).contains(Host.alone(one));
        assertThat(backlog.next(Host.alone(one), Set.of())).contains(known);
        assertThat(backlog.join()).as("a JVM costs more than what is left").isEmpty();
        assertThat(backlog.next(Host.alone(two), Set.of())).contains(quick);
        assertThat(backlog.next(Host.alone(two), Set.of())).isEmpty();
    }

    @Test
    void aJvmStaysWithItsModuleAndHelpsWithOthersLast() {
        Module one = new Module(Path.of("root"), "one");
        Module two = new Module(Path.of("root"), "two");
        TestClass longest = new TestClass(one, "LongestTest", Set.of("minutes"), false);
        TestClass longer = new TestClass(one, "LongerTest", Set.of("cluster"), false);
        TestClass shorter = new TestClass(two, "ShorterTest", Set.of("seconds"), false);
        TestClass shortest = new TestClass(two, "ShortestTest", Set.of(), false);
        Host host = new Host(one, List.of(two));
        Backlog backlog =
                new Backlog(List.of(shortest, shorter, longer, longest), Map.of(), _ -> host);

        assertThat(backlog.next(host, Set.of())).contains(longest);
        assertThat(backlog.next(host, Set.of())).contains(shorter);
        assertThat(backlog.next(host, Set.of(two))).contains(shortest);
        assertThat(backlog.next(host, Set.of(two))).contains(longer);
    }
}
