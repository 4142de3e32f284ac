package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.node.ConsoleToken;
import proglog.cli.node.LocalNode;

/// The admin ports of a local cluster, and the token that `up` prints for them.
final class ConsoleLinkTest {

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its files have no modes")
    void onlyItsOwnerCanReadTheToken(@TempDir Path folder) throws IOException {
        ConsoleToken token = new ConsoleToken(folder);

        String first = token.readOrCreate();

        assertThat(token.readOrCreate()).isEqualTo(first).matches("[0-9a-f]{32}");
        assertThat(token.renew()).isNotEqualTo(first);
        assertThat(Files.getPosixFilePermissions(token.file()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(folder.toFile().list()).containsExactly("console-token");
    }

    @Test
    @Tag("cluster")
    @Tag("long")
    void theAclHoldsOnTheAdminPort(@TempDir Path folder) throws Exception {
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            String printed = cli.run("up", "1").printed();
            LocalNode node = cli.directory().nodes().getFirst();
            String token = new ConsoleToken(node.cluster()).read().orElseThrow();
            assertThat(printed).contains("console " + node.console() + "/console#token=" + token);
            assertThat(cli.run("up").printed()).contains(token).doesNotContain("admits");
            assertThat(cli.run("topic", "create", "pay").exitCode()).isZero();
            var card = new ByteArrayInputStream("card 4111\n".getBytes(StandardCharsets.UTF_8));
            assertThat(cli.run(card, "produce", "--topic", "pay").exitCode()).isZero();

            assertThat(readAndAppend(node, "")).containsExactly(401, 401);
            assertThat(readAndAppend(node, token)).containsExactly(200, 200);
            assertThat(cli.run("acl", "add", "User:*", "logs/pay", "all", "--deny").exitCode())
                    .isZero();
            assertThat(readAndAppend(node, token)).containsExactly(403, 403);

            assertThat(cli.run("status").printed()).contains("leader").doesNotContain("denies");
            assertThat(Files.readString(node.log()) + Files.readString(node.settings()))
                    .contains("root is not permitted")
                    .doesNotContain(token);
        }
    }

    private static List<Integer> readAndAppend(LocalNode node, String token) throws Exception {
        var read = HttpRequest.newBuilder(URI.create(node.console() + "/logs/pay/records/0"));
        var append =
                HttpRequest.newBuilder(URI.create(node.console() + "/logs/pay"))
                        .POST(BodyPublishers.ofString("{\"record\":{\"value\":\"Zm9yZ2Vk\"}}"));
        if (!token.isEmpty()) {
            List.of(read, append).forEach(one -> one.header("Authorization", "Bearer " + token));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return List.of(
                    client.send(read.build(), BodyHandlers.discarding()).statusCode(),
                    client.send(append.build(), BodyHandlers.discarding()).statusCode());
        }
    }
}
