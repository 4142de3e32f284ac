package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A node's decisions have no clock, thread, lock, file, socket or random number, and neither has
/// any method that they reach. They use classes of other packages, so this follows the calls.
@Tag("rule")
final class PureDecisionsTest {

    // It names what is allowed, because the ways to a thread or a clock are too many to list.
    private static final Pattern VALUES =
            Pattern.compile(
                    "java\\.(lang|util|util\\.function|util\\.stream)\\.[\\w$]+|\\[.*"
                            + "|java\\.time\\.Duration|proglog\\.topics\\.v1\\.(?!\\w+Grpc).*");
    private static final Pattern EFFECTS =
            Pattern.compile(
                    "java\\.(lang\\.(Thread|System|Runtime|Process|IO)"
                            + "|util\\.(Timer|Date|\\w*Calendar|\\w*Random|UUID)"
                            + "|.*\\.(random|shuffle|wait|parallel\\w*|synchronized\\w*)\\().*");

    private final Path directory =
            Repository.enclosing()
                    .root()
                    .resolve("broker/topics/src/main/java/proglog/topics/decisions");

    private List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void theDecisionsUseOnlyCollectionsAndValues() {
        assertThat(MainClasses.ALL.contain("proglog.topics.decisions.NodeCore")).isTrue();
        assertThat(effects("proglog.topics.decisions."))
                .as("leave these to the driver, as an event or action")
                .isEmpty();
    }

    @Test
    void theyTakeNoLock() throws IOException {
        for (Path file : sources()) {
            assertThat(file).content().doesNotContainPattern("\\b(synchronized|volatile)\\b");
        }
    }

    @Test
    void seesEachEffectOfTheDriverAlsoBehindOtherClasses() {
        assertThat(String.join("\n", effects("proglog.topics.replicas.Reconciler")))
                .contains(
                        "java.lang.System.nanoTime()",
                        "java.lang.Thread.sleep(",
                        "java.util.concurrent.",
                        "java.nio.file.",
                        "java.security.SecureRandom",
                        "io.grpc.",
                        "org.slf4j.");
    }

    // Of the classes whose names begin with `prefix`.
    private static Set<String> effects(String prefix) {
        Deque<JavaCodeUnit> open = new ArrayDeque<>();
        for (JavaClass type : MainClasses.ALL) {
            if (type.getName().startsWith(prefix)) {
                open.addAll(type.getCodeUnits());
            }
        }
        Set<JavaCodeUnit> seen = new HashSet<>(open);
        Set<String> effects = new TreeSet<>();
        while (!open.isEmpty()) {
            for (JavaAccess<?> access : open.remove().getAccessesFromSelf()) {
                JavaClass owner = access.getTargetOwner();
                String target = access.getTarget().getFullName();
                if (owner.getName().matches("proglog\\.(?!.*v1\\.).*")) {
                    Stream.concat(
                                    access.getTarget().resolveMember().stream(),
                                    owner.getStaticInitializer().stream())
                            .flatMap(member ->
                                    member instanceof JavaCodeUnit code
                                            ? Stream.of(code)
                                            : Stream.empty())
                            .filter(seen::add)
                            .forEach(open::add);
                } else if (!VALUES.matcher(owner.getName()).matches()
                        || EFFECTS.matcher(target).matches()) {
                    effects.add(access.getOrigin().getFullName() + " -> " + target);
                }
            }
        }
        return effects;
    }
}
