package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.LogCursor;
import proglog.consensus.TestCertificates;
import proglog.grpc.NotPermittedException;
import proglog.grpc.RemoteLog;

/// A consumer waits for servers that are down, but not for ever for those that refuse it.
final class RejectedCertificateTest {

    @TempDir private Path folder;

    @Test
    @Tag("cluster")
    void aConsumerSaysThatItsCertificateIsRefused() throws IOException, InterruptedException {
        try (ServedCluster cluster = ServedCluster.start(folder, "a");
                Proglog known = Proglog.connect(cluster.target(), cluster.client());
                var running = cursor(known)) {
            known.log().append(Bytes.utf8("a"));
            assertThat(running.next().offset()).isZero();
            ChannelCredentials former = cluster.client();

            cluster.kill("a");
            assertThat(running.poll(Duration.ofMillis(100))).isEmpty();
            Files.move(folder.resolve("certs"), folder.resolve("former"));
            var _ = TestCertificates.foreign(folder.resolve("certs"));
            cluster.start("a");

            try (Proglog stranger = Proglog.connect(cluster.target(), former);
                    var fresh = cursor(stranger)) {
                for (LogCursor refused : List.of(running, fresh)) {
                    assertThatThrownBy(refused::next)
                            .isInstanceOf(NotPermittedException.class)
                            .hasMessageContaining("a certificate is not accepted");
                }
            }
        }
    }

    private static ResumingCursor cursor(Proglog client) {
        var streams = new ConsumerStreams(new RemoteLog(client.channel()), Duration.ZERO);
        return new ResumingCursor(streams::open, new Attempts(Duration.ofSeconds(30)), 0);
    }
}
