package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileDigestsTest {

    private static final String POLICY = "p, ann, *, produce\np, bob, *, consume\n";

    @TempDir private Path directory;

    private static String model() throws IOException {
        return Files.readString(Path.of("../ch05-security/acl/model.conf"));
    }

    private Map<String, String> digests(String model, String policy) throws IOException {
        try (CasbinAuthorizer rules =
                CasbinAuthorizer.open(
                        Files.writeString(directory.resolve("model.conf"), model),
                        Files.writeString(directory.resolve("policy.csv"), policy))) {
            return rules.current().digests();
        }
    }

    @Test
    void commentsOrderSpacingAndLineEndsDoNotCount() throws IOException {
        String model = "# ours\r\n" + model().replace("\n", "\r\n").replace(" && ", "&&");
        String policy = "# ours\r\np,bob,*,consume\r\n\r\np,ann,*,produce\r\np,bob,*,consume";

        assertThat(digests(model, policy)).isEqualTo(digests(model(), POLICY));
    }

    @Test
    void aChangeCountsForItsOwnFileOnly() throws IOException {
        Map<String, String> usual = digests(model(), POLICY);
        String model = "ACL model file";
        String policy = "ACL policy file";

        assertThat(digests(model(), POLICY.replace("bob", "eve")))
                .containsEntry(model, usual.get(model))
                .doesNotContainEntry(policy, usual.get(policy));
        assertThat(digests(model().replace("m = ", "m = r.sub != \"eve\" && "), POLICY))
                .containsEntry(policy, usual.get(policy))
                .doesNotContainEntry(model, usual.get(model));
    }
}
