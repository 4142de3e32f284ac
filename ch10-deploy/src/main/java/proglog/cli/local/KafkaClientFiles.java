package proglog.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import proglog.agent.Setting;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterFiles;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.LocalNode;
import proglog.security.TlsFiles;
import proglog.storage.PortableFiles;
import proglog.text.ShellCommand;

/// The files with which Kafka's clients reach a local cluster as `root`: `kcat.conf` for all that
/// are built on librdkafka, and `client.properties` for Java's. Immutable.
record KafkaClientFiles(ClusterDirectory directory, ClusterPlan plan) {

    private Path kcat() {
        return directory.kcatSettings().toAbsolutePath();
    }

    /// The command that lists the brokers and topics, for a shell.
    String kcatLine() {
        return ShellCommand.of("kcat").option("-F", kcat()).option("-L").toString();
    }

    /// The property `bootstrap.servers`, as a line.
    String servers() {
        return directory.nodes(plan).stream()
                .map(node -> LocalNode.addressOf(node.kafkaPort()))
                .collect(Collectors.joining(",", "bootstrap.servers=", ""));
    }

    void write() throws IOException {
        List<String> kcat = new ArrayList<>(List.of(ClusterFiles.HEADING, servers()));
        List<String> java = new ArrayList<>(kcat);
        TlsFiles root = TlsFiles.in(directory.certificates().toAbsolutePath(), "root");
        if (!Boolean.parseBoolean(plan.settings().get(Setting.KAFKA_PLAINTEXT))) {
            kcat.add("security.protocol=ssl");
            kcat.add("ssl.ca.location=" + root.authority());
            kcat.add("ssl.certificate.location=" + root.certificate());
            kcat.add("ssl.key.location=" + root.key());
            // Java takes a key from a file only if its certificate is in the same one.
            java.add("security.protocol=SSL");
            java.add("ssl.truststore.type=PEM");
            java.add("ssl.truststore.certificates=" + content(root.authority()));
            java.add("ssl.keystore.type=PEM");
            java.add("ssl.keystore.certificate.chain=" + content(root.certificate()));
            java.add("ssl.keystore.key=" + content(root.key()));
        }
        Files.write(kcat(), kcat);
        writeSecret(directory.clientSettings(), java);
    }

    // A user may have taken the client's key away.
    private static String content(Path pem) throws IOException {
        return Files.exists(pem) ? String.join("\\n\\\n  ", Files.readAllLines(pem)) : "";
    }

    // Only its owner can read a temporary file.
    private void writeSecret(Path file, List<String> lines) throws IOException {
        Path written = Files.write(Files.createTempFile(directory.path(), "client", ".tmp"), lines);
        PortableFiles.move(written, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
