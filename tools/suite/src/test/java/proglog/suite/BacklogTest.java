package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BacklogTest {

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
                        Map.of("a.KnownTest", Duration.ofSeconds(2)));

        assertThat(backlog.join()).contains(two);
        assertThat(backlog.next(two)).contains(cluster);
        assertThat(backlog.join()).contains(one);
        assertThat(backlog.next(one)).contains(known);
        assertThat(backlog.join()).as("a JVM costs more than what is left").isEmpty();
        assertThat(backlog.next(two)).contains(quick);
        assertThat(backlog.next(two)).isEmpty();
    }
}
