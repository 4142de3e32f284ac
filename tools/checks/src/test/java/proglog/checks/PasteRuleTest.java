package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No command on a page or in a help text has a known [PasteTrap]. This needs no shell;
/// [PastedBlocksTest] and [PageCommandsTest] ask the shells themselves.
@Tag("rule")
final class PasteRuleTest {

    @Test
    void everyCommandCanBePasted() throws IOException {
        List<Paste> pastes = Paste.all(Repository.enclosing());
        List<String> found = new ArrayList<>();
        for (Paste paste : pastes) {
            for (PasteTrap trap : PasteTrap.in(paste.text())) {
                found.add(
                        "%s: %s%n%s"
                                .formatted(paste.place(), trap.advice(), paste.text().indent(4)));
            }
        }

        assertThat(pastes).extracting(Paste::kind).contains(Paste.Kind.values());
        assertThat(found).isEmpty();
    }

    @Test
    void findsEachTrap() {
        Map<String, PasteTrap> examples =
                Map.ofEntries(
                        Map.entry("./learn new  # the reader's project", PasteTrap.COMMENT),
                        Map.entry("./learn new    makes a project", PasteTrap.DESCRIPTION),
                        Map.entry("kcat -F <path> -L", PasteTrap.PLACEHOLDER),
                        Map.entry("curl localhost/a?b=c", PasteTrap.PATTERN),
                        Map.entry("helm install --set hosts[0]=a", PasteTrap.PATTERN),
                        Map.entry("rm a; proglog acl add b \\\n  logs/* all", PasteTrap.STAR),
                        Map.entry("rm -r program/*", PasteTrap.REMOVING_ALL),
                        Map.entry("echo =word", PasteTrap.EQUALS),
                        Map.entry("echo \"it's!here\"", PasteTrap.HISTORY),
                        Map.entry("kill \"$!\"", PasteTrap.HISTORY),
                        Map.entry("docker push \"$image:latest\"", PasteTrap.MODIFIER),
                        Map.entry("both='-a -b'\nls $both", PasteTrap.SPLITTING),
                        Map.entry("path=certs", PasteTrap.RESERVED_VARIABLE),
                        Map.entry("exec 3<>/dev/tcp/localhost/80", PasteTrap.ONLY_BASH),
                        Map.entry("echo 'a\\nb'", PasteTrap.ESCAPE_IN_ECHO),
                        Map.entry("sed -i 's/a/b/' file", PasteTrap.ONLY_GNU),
                        Map.entry("seq 1000000", PasteTrap.ONLY_GNU));

        assertThat(examples).containsValues(PasteTrap.values());
        examples.forEach((command, trap) ->
                assertThat(PasteTrap.in(command)).as(command).containsExactly(trap));
    }

    @Test
    void acceptsWhatBothShellsReadAlike() {
        String commands =
                """
                curl 'localhost/a?b=[c]#d!e' "*.$domain:8400" --data a=b
                until [ -s told ] || ! kill -0 $!; do sleep 1; done; echo "exit code $?"
                both=(-a -b); ls "${both[@]}" *.log
                cat > node.yaml <<'END'
                hosts: [a]    # it's no command
                END
                sed -i.old 's/a/b/' file
                """;

        assertThat(PasteTrap.in(commands)).isEmpty();
    }

    @Test
    void tellsCommandsFromOutputsAndDiagrams() {
        String page =
                """
                Run `./proglog
                up`, or `./proglog up <count>`, and read `proglog.yaml`.
                ```text
                offset   0   1
                ```
                ```text
                $ seq 1
                1
                ```
                  ```text
                  ./learn new
                  ```
                """;

        assertThat(Paste.onPage("a.md", new MarkdownFile(Path.of("a.md"), page.lines().toList())))
                .containsExactly(
                        new Paste("a.md:6", Paste.Kind.BLOCK, "seq 1"),
                        new Paste("a.md:10", Paste.Kind.BLOCK, "./learn new"),
                        new Paste("a.md", Paste.Kind.INLINE, "./proglog up"));
    }
}
