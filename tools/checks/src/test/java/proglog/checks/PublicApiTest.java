package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A program that was written against the last release compiles and runs with today's classes, and
/// no type becomes public by accident.
@Tag("rule")
final class PublicApiTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/public-api.txt");
    private static final PublicApi TODAY = PublicApi.ofTheClassPath();

    @Test
    void hasEverythingThatWasReleased() throws IOException {
        PublicApi released = PublicApi.read(RELEASED);

        assertThat(released.byType()).hasSizeGreaterThan(100);
        assertThat(TODAY.breaks(released)).isEmpty();
    }

    @Test
    void hasNoPublicTypeThatIsNotListed() throws IOException {
        List<String> unlisted = TODAY.without(PublicApi.read(RELEASED)).lines();

        assertThat(unlisted)
                .withFailMessage(
                        """
                        A public type of a published module can never be removed or renamed.
                        Make these types package-private. If programs are meant to use them,
                        append these lines to tools/checks/%s instead:

                        %s
                        """,
                        RELEASED, String.join("\n", unlisted))
                .isEmpty();
    }

    @Test
    void givesTheLinesThatListANewType() {
        PublicApi listed = api("a.Gone", Set.of(), "a.Log", Set.of());
        PublicApi today = api("a.Log", Set.of("seal(): void"), "a.New", Set.of("new()"));

        assertThat(today.without(listed).lines()).containsExactly("a.New", "  new()");
    }

    @Test
    void namesWhatIsGoneAndWhatIsAskedAnew() {
        PublicApi released =
                api("a.Gone", Set.of(), "a.Log", Set.of("read(long): byte[]", "close(): void"));
        PublicApi today =
                api("a.Log", Set.of("close(): void", "abstract seal(): void"), "a.New", Set.of());

        assertThat(today.breaks(released))
                .containsExactly(
                        "a.Gone is gone",
                        "a.Log: gone: read(long): byte[]",
                        "a.Log: users must implement: abstract seal(): void");
    }

    private static PublicApi api(String first, Set<String> its, String second, Set<String> others) {
        TreeMap<String, Set<String>> byType = new TreeMap<>();
        byType.put(first, its);
        byType.put(second, others);
        return new PublicApi(byType);
    }
}
