package proglog.checks;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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

    private static final Pattern PACKAGE = Pattern.compile("(?m)^package (.+);");
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?((proglog[a-z\\d.]*)\\.[A-Z]\\w*)");

    private static final String REMOVE_ONE =
            "these dependencies lie on a cycle of packages: remove one";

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
    void packagesHaveNoCycles() {
        assertThat(new PackageCycles(OURS).edges()).as(REMOVE_ONE).isEmpty();
    }

    // Class files do not show every use of a constant.
    @Test
    void importsKeepTheOrderOfThePackages() throws IOException {
        Repository repository = Repository.enclosing();
        List<String> upwards = new ArrayList<>();
        for (Path file : repository.files()) {
            if (repository
                    .name(file)
                    .matches(".*/src/main/java/proglog/.*(?<!package-info)\\.java")) {
                upwards.addAll(importsAgainstTheOrder(Files.readString(file)));
            }
        }

        assertThat(upwards).as("move what is used further down in the order of Layers").isEmpty();
    }

    @Test
    void seesAnImportAgainstTheOrder() {
        String source =
                """
                package proglog.kafka.fetch;
                import static proglog.kafka.KafkaPort.MAX;
                import proglog.kafka.admin.Top.Inner;
                import proglog.kafka.protocol.Wire;
                """;

        assertThat(importsAgainstTheOrder(source))
                .containsExactly(
                        "proglog.kafka.fetch -> proglog.kafka.KafkaPort",
                        "proglog.kafka.fetch -> proglog.kafka.admin.Top");
    }

    @Test
    void seesAUseAgainstTheOrderAndAPackageWithoutAPlace() {
        ArchRule rule = BROKEN.rule("a module's packages keep their order");

        assertThatThrownBy(() -> rule.check(BREAKERS))
                .hasMessageContainingAll("protocol.Wire.port>", "kafka.unlisted has no place");
    }

    @Test
    void theOrdersNameOnlyPackagesThatExist() {
        assertThat(PROGLOG.orders()).flatMap(PackageOrder::packages).allMatch(OURS::containPackage);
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
                .resideInAPackage("proglog.kafka..")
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
        assertThat(OURS.containPackage("proglog.raft.sim")).isTrue();
        assertThat(OURS.containPackage("proglog.agent")).isTrue();
        assertThat(OURS.containPackage("proglog.examples.onevalue")).isTrue();
        assertThat(OURS.containPackage("proglog.examples.graft")).isTrue();
        assertThat(OURS.containPackage("proglog.examples.kv.store")).isTrue();
    }

    private static List<String> importsAgainstTheOrder(String source) {
        String own = PACKAGE.matcher(source).results().findFirst().orElseThrow().group(1);
        return IMPORT.matcher(source)
                .results()
                .filter(used ->
                        PROGLOG.orders().stream()
                                .anyMatch(order -> order.isUpwards(own, used.group(2))))
                .map(used -> own + " -> " + used.group(1))
                .toList();
    }
}
