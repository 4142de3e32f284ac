package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.LocalClusters;

final class KafkaClientFilesTest {

    @TempDir private Path folder;

    @Test
    void holdTheServersAndTheCertificateOfRoot() throws IOException {
        ClusterDirectory directory = new ClusterDirectory(folder);
        Path authority = Files.createDirectory(directory.certificates()).resolve("ca.pem");
        Files.writeString(authority, "one\ntwo\n");

        new KafkaClientFiles(directory, LocalClusters.plan(2, 9400)).write();

        Properties java = new Properties();
        java.load(new StringReader(Files.readString(folder.resolve("client.properties"))));
        assertThat(java)
                .containsEntry("bootstrap.servers", "127.0.0.1:9405,127.0.0.1:9415")
                .containsEntry("ssl.truststore.certificates", "one\ntwo");
        assertThat(Files.readAllLines(folder.resolve("kcat.conf")))
                .contains("security.protocol=ssl", "ssl.ca.location=" + authority);
    }

    @Test
    void theCommandOfKcatQuotesItsFileForTheShell() {
        var directory = new ClusterDirectory(folder.resolve("it's"));

        assertThat(new KafkaClientFiles(directory, LocalClusters.plan(1, 9400)).kcatLine())
                .startsWith("kcat -F '")
                .contains("it'\\''s")
                .endsWith("kcat.conf' -L");
    }
}
