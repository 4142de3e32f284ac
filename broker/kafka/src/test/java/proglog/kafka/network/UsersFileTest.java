package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.topics.v1.Registry;

final class UsersFileTest {

    private static final Path FILE = Path.of("users");
    private static final UsersFile USERS = UsersFile.create().with("ann", "pencil");

    @Test
    void keepsSaltedHashesAndNoPassword() throws IOException {
        UsersFile both = USERS.with("bob", "pencil");
        UsersFile read = UsersFile.parse(FILE, "\uFEFF" + both.text().replace("\n", " \r\n\r\n"));

        assertThat(read.text())
                .isEqualTo(both.text().replace("\n", "\n\n"))
                .doesNotContain("pencil");
        assertThat(read.checksum()).isEqualTo(both.checksum()).isNotEqualTo(USERS.checksum());
        assertThat(read.names()).containsExactly("ann", "bob");
        assertThat(read.find("ann").orElseThrow().credentials())
                .doesNotContainAnyElementsOf(read.find("bob").orElseThrow().credentials());
        assertThat(read.find("ann").orElseThrow().hasPassword("pencil")).isTrue();
        assertThat(read.find("ann").orElseThrow().hasPassword("pencil ")).isFalse();
    }

    @Test
    void aChangeKeepsTheCommentsAndTheOrderOfTheOtherLines() throws IOException {
        String text =
                USERS.with("anna", "ink")
                        .text()
                        .replace("\nann ", "\n\n# ann owns billing\nann\t")
                        .replace("\nanna ", "\n# until May\nanna ");

        UsersFile changed = UsersFile.parse(FILE, text).with("ann", "pen").with("al", "nib");
        UsersFile read = UsersFile.parse(FILE, changed.text());

        assertThat(withoutHashes(read))
                .containsExactly("", "# ann owns billing", "ann", "# until May", "anna", "al");
        assertThat(read.find("ann").orElseThrow().hasPassword("pen")).isTrue();
        assertThat(read.checksum()).isEqualTo(changed.checksum());
        assertThat(withoutHashes(UsersFile.parse(FILE, text).without("ann").without("#")))
                .containsExactly("", "# ann owns billing", "# until May", "anna");
    }

    private static List<String> withoutHashes(UsersFile users) {
        return users.text().lines().skip(2).map(line -> line.replaceAll(" salt=.*", "")).toList();
    }

    @ParameterizedTest
    @EnumSource
    void aDecoyLooksLikeAUserAndKeepsItsSalt(ScramMechanism mechanism) throws IOException {
        ScramCredential real = shown(USERS, "ann", mechanism);
        ScramCredential decoy = shown(USERS, "eve", mechanism);
        UsersFile later = UsersFile.parse(FILE, USERS.with("bob", "ink").without("ann").text());

        assertThat(decoy.iterations()).isEqualTo(real.iterations());
        assertThat(decoy.salt())
                .hasSameSizeAs(real.salt())
                .isEqualTo(shown(later, "eve", mechanism).salt())
                .isNotEqualTo(shown(USERS, "eva", mechanism).salt())
                .isNotEqualTo(shown(UsersFile.create(), "eve", mechanism).salt());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*",
                "team-*",
                "a,b",
                "a=b",
                "a b",
                "a;b",
                "\"a\"",
                "#a",
                "-a",
                "zoë",
                "a\n",
                "(plaintext)",
                "peer",
                "server",
                "ca"
            })
    void rejectsANameThatTheAclOrAClientWouldMisread(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> USERS.with(name, "pencil"))
                .withMessageContaining("cannot be a user's name");
    }

    @Test
    void rejectsAPasswordThatAClientCouldNotSend() {
        for (String password : List.of("", "pen\0cil", "pen\ncil", "ë".repeat(257))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> USERS.with("bob", password))
                    .withMessage(
                            "a password is one line of 1 to 512 bytes, without control characters");
        }
    }

    @Test
    void namesAFaultyLineWithoutQuotingIt() {
        String text = USERS.text();
        String ann = text.lines().toList().getLast();
        for (String line :
                List.of(
                        "bob pencil",
                        "bob pencil pencil",
                        ann.replaceFirst("ann", "peer"),
                        ann.substring(0, ann.length() - 1),
                        ann.replace("stored_key=", "stored_key=AAAA"))) {
            assertThatIOException()
                    .isThrownBy(() -> UsersFile.parse(FILE, text + line))
                    .withMessage("users line 4 is not a user as proglog user writes it");
        }
        assertThatIOException()
                .isThrownBy(() -> UsersFile.parse(FILE, text + ann))
                .withMessage("users line 4 repeats the user ann");
        assertThatIOException()
                .isThrownBy(() -> UsersFile.parse(FILE, ann))
                .withMessageContaining("lacks the line secret=");
    }

    private static ScramCredential shown(UsersFile file, String name, ScramMechanism mechanism) {
        Accounts all = new Accounts(file.registry(), Registry.getDefaultInstance());
        var one = all.credentials(name, mechanism).values().iterator().next();
        return new ScramCredential(
                one.getSalt().toByteArray(),
                one.getStoredKey().toByteArray(),
                one.getServerKey().toByteArray(),
                one.getIterations());
    }
}
