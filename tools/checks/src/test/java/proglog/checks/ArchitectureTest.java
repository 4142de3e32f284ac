package proglog.checks;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The layers hold, and each rule about them has been seen to bite: on the packages in `broken`.
@Tag("rule")
final class ArchitectureTest {

    private static final Layers PROGLOG = new Layers("proglog");
    private static final Layers BROKEN = new Layers("proglog.checks.broken");

    private static final JavaClasses OURS = MainClasses.ALL;
    private static final JavaClasses BREAKERS =
            new ClassFileImporter().importPackages(BROKEN.root());

    private static final String REMOVE_ONE =
            "these dependencies lie on a cycle of packages: remove one";
    private static final String BUILT_OF =
            "ReplicatedLog is built of this package's released classes";

    /// The dependencies that lie on a cycle, and why each stays: to undo one, a released name would
    /// have to move, or its class would have to exist twice. This list may only shrink.
    private static final Map<String, String> RELEASED_CYCLES =
            Map.ofEntries(
                    edge("", ".node", "NodeCommand starts a node with NodeWiring"),
                    edge(".node", "", "NodeWiring.join takes a NodeConfig"),
                    edge("", ".records", BUILT_OF),
                    edge(".records", "", "AppliedRecords.mark returns ReadableOffsets"),
                    edge("", ".routing", BUILT_OF),
                    edge(".routing", "", "UnforwardedLog.attach takes a LeaderAppender"),
                    edge(".records", ".routing", "ReadConsistency is made with a LeaderWatch"),
                    edge(".routing", ".records", "UnforwardedLog is made with AppliedRecords"),
                    edge("", ".tracing", BUILT_OF),
                    edge(".routing", ".tracing", "Forwarding is made with ForwardedTraces"),
                    edge(".tracing", ".routing", "ReplicationSpans.around returns Acknowledged"));

    static Stream<String> rules() {
        return PROGLOG.rules().keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void holds(String rule) {
        PROGLOG.rule(rule).check(OURS);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void bites(String rule) {
        assertThatThrownBy(() -> BROKEN.rule(rule).check(BREAKERS))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Architecture Violation");
    }

    @Test
    void packagesHaveNoCyclesButTheReleasedOnes() {
        Map<String, String> edges = new PackageCycles(OURS).edges();
        Map<String, String> added = new TreeMap<>(edges);
        added.keySet().removeAll(RELEASED_CYCLES.keySet());

        assertThat(added).as(REMOVE_ONE).isEmpty();
        assertThat(edges.keySet())
                .as("a cycle is gone: delete its lines from RELEASED_CYCLES")
                .containsAll(RELEASED_CYCLES.keySet());
    }

    // No module uses them, so they are not on the class path. A whole build makes them first.
    @ParameterizedTest
    @ValueSource(strings = {"course/stages", "tools/torture"})
    void theOtherToolsHaveNoCycles(String module) {
        Path classes = Repository.enclosing().root().resolve(module, "target/classes");
        assumeTrue(Files.isDirectory(classes), module + " is not built");

        assertThat(new PackageCycles(new ClassFileImporter().importPath(classes)).edges())
                .as(REMOVE_ONE)
                .isEmpty();
    }

    @Test
    void kafkasPortReachesRecordsOnlyThroughPartition() {
        noClasses()
                .that()
                .resideInAPackage("proglog.kafka")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(ReplicatedLog|CommandLog|StoredEntry|Batch(View|Command))")
                .check(OURS);
    }

    @Test
    void seesACycleWithinAChapter() {
        String storage = BROKEN.root() + ".storage";

        assertThat(new PackageCycles(BREAKERS).edges())
                .containsKeys(
                        storage + " -> " + storage + ".index", storage + ".index -> " + storage)
                .doesNotContainKey(BROKEN.root() + " -> " + BROKEN.root() + ".v1");
    }

    @Test
    void seesEachEffectInRaft() {
        ArchRule rule = BROKEN.rule("Raft has no thread, socket, clock or file");

        assertThatThrownBy(() -> rule.check(BREAKERS))
                .hasMessageContainingAll(
                        "<java.lang.Thread>",
                        "<java.util.concurrent.Executor>",
                        "<java.net.Socket>",
                        "<java.time.Clock>",
                        "<java.lang.System.nanoTime()>",
                        "<java.nio.file.Path>");
    }

    @Test
    void seesEveryChapter() {
        assertThat(OURS.contain("proglog.CommitLog")).isTrue();
        assertThat(OURS.contain("proglog.storage.SegmentedLog")).isTrue();
        assertThat(OURS.contain("proglog.grpc.RemoteLog")).isTrue();
        assertThat(OURS.contain("proglog.v1.Record")).isTrue();
        assertThat(OURS.containPackage("proglog.security")).isTrue();
        assertThat(OURS.containPackage("proglog.observability")).isTrue();
        assertThat(OURS.containPackage("proglog.discovery")).isTrue();
        assertThat(OURS.contain("proglog.consensus.ReplicatedLog")).isTrue();
        assertThat(OURS.contain("proglog.consensus.Consensus")).isTrue();
        assertThat(OURS.containPackage("proglog.consensus.jraft")).isTrue();
        assertThat(OURS.containPackage("proglog.consensus.atomix")).isTrue();
        assertThat(OURS.contain("proglog.raft.Raft")).isTrue();
        assertThat(OURS.containPackage("proglog.loadbalance")).isTrue();
        assertThat(OURS.containPackage("proglog.agent")).isTrue();
        assertThat(OURS.containPackage("proglog.examples.onevalue")).isTrue();
        assertThat(OURS.containPackage("proglog.examples.graft")).isTrue();
        assertThat(OURS.containPackage("proglog.examples.kv.store")).isTrue();
    }

    private static Map.Entry<String, String> edge(String from, String to, String reason) {
        return Map.entry("proglog.consensus%s -> proglog.consensus%s".formatted(from, to), reason);
    }
}
