package proglog.examples.graft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.Background.until;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.FreePorts;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.security.cli.CertsCommand;

/// Real nodes in one JVM: Raft over mutual TLS, and files.
@Tag("cluster")
final class GraftClusterTest {

    @TempDir private Path folder;
    private final Map<String, GraftConfig> configs = new HashMap<>();
    private final Map<String, Graft> grafts = new HashMap<>();
    private int unknownOutcomes;

    @BeforeEach
    void choosePlaces() throws IOException {
        Path certificates = folder.resolve("certs");
        assertThat(CertsCommand.commandLine().execute("--dir", certificates.toString())).isZero();
        List<Integer> ports = new ArrayList<>(FreePorts.row(3));
        for (String name : List.of("a", "b", "c")) {
            configs.put(
                    name,
                    new GraftConfig(
                            "127.0.0.1", ports.removeLast(), folder.resolve(name), certificates));
        }
    }

    @AfterEach
    void closeAll() {
        grafts.values().forEach(Graft::close);
    }

    @Test
    void hasTheSameEntriesOnEveryNode() throws IOException {
        startAll();
        List<LogRecord> pushed = new CopyOnWriteArrayList<>();
        graft("c").onNewCommittedEntry(pushed::add);

        append("a", "one");
        append("b", "two");
        append("c", "three");

        for (Graft graft : grafts.values()) {
            assertEntries(graft, "one", "two", "three");
        }
        until(() -> pushed.equals(graft("c").committedEntries(0)));
    }

    @Test
    void goesOnWithoutItsLeaderAndTakesItBack() throws IOException {
        startAll();
        append("a", "one");
        String leader = leader();

        graft(leader).close();
        grafts.remove(leader);
        append(grafts.keySet().iterator().next(), "two");
        Graft back = start(leader);
        append(leader, "three");

        assertEntries(back, "one", "two", "three");
    }

    @Test
    void keepsItsEntriesOverARestartOfAll() throws IOException {
        startAll();
        append("a", "one");
        grafts.values().forEach(Graft::close);
        grafts.clear();

        startAll();

        append("b", "two");
        assertEntries(graft("c"), "one", "two");
    }

    private void startAll() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            start(name);
        }
        for (Graft graft : grafts.values()) {
            until(() -> graft.leadership().leader().isPresent());
        }
    }

    private Graft start(String name) throws IOException {
        Graft graft = Graft.create(name);
        configs.forEach((peer, config) -> {
            if (!peer.equals(name)) {
                graft.addPeers(List.of(new Peer(peer, config.address())));
            }
        });
        graft.start(Objects.requireNonNull(configs.get(name)));
        grafts.put(name, graft);
        return graft;
    }

    private Graft graft(String name) {
        return Objects.requireNonNull(grafts.get(name));
    }

    private String leader() {
        until(() -> grafts.values().stream().anyMatch(graft -> graft.leadership().isSelf()));
        return grafts.values().stream()
                .filter(graft -> graft.leadership().isSelf())
                .map(Graft::name)
                .findFirst()
                .orElseThrow();
    }

    // Raft may hold an election at any time. A caller then appends again.
    private void append(String name, String entry) {
        until(() -> {
            try {
                assertThat(graft(name).appendEntries(List.of(Bytes.utf8(entry))).size()).isOne();
                return true;
            } catch (LogUnavailableException _) {
                return false;
            } catch (OutcomeUnknownException _) {
                unknownOutcomes++;
                return false;
            }
        });
    }

    // Only an append whose outcome was unknown may have left its entry twice.
    private void assertEntries(Graft graft, String... expected) {
        Bytes last = Bytes.utf8(expected[expected.length - 1]);
        until(() -> graft.committedEntries(0).stream().anyMatch(one -> one.value().equals(last)));
        List<LogRecord> entries = graft.committedEntries(0);
        assertThat(entries.stream().map(one -> one.value().toUtf8()).distinct())
                .containsExactly(expected);
        assertThat(entries)
                .hasSizeLessThanOrEqualTo(expected.length + unknownOutcomes)
                .extracting(LogRecord::offset)
                .containsExactlyElementsOf(LongStream.range(0, entries.size()).boxed().toList());
    }
}
