package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The JRaft engine reaches into its libraries from one package, and by one list.
@Tag("rule")
final class JRaftInternalsTest {

    private final Path main =
            Repository.enclosing()
                    .root()
                    .resolve("ch08-consensus/engines/jraft/src/main/java/proglog/consensus/jraft");

    @Test
    void onlyTheListLooksUpMembers() throws IOException {
        String reflection =
                "java\\.lang\\.reflect|getDeclared|etAccessible|Class\\.forName|privateLookupIn"
                        + "|sun\\.misc";

        assertThat(sourcesWith(reflection))
                .containsExactly(Path.of("internals/PrivateMember.java"));
    }

    @Test
    void onlyOnePackageUsesTheListOrTheDisruptor() throws IOException {
        assertThat(sourcesWith("PrivateMember\\.(?!requireAll)|com\\.lmax|getNestHost"))
                .isNotEmpty()
                .allMatch(file -> file.startsWith("internals"), "is in the package internals");
    }

    private List<Path> sourcesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(main)) {
            for (Path file :
                    files.filter(one -> one.toString().matches(".*(?<!package-info)\\.java"))
                            .toList()) {
                if (pattern.matcher(Files.readString(file)).find()) {
                    found.add(main.relativize(file));
                }
            }
        }
        return found;
    }
}
