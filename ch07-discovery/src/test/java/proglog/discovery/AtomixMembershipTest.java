package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.FreePorts;
import proglog.HostPort;
import proglog.LoggedLines;

/// Starting a member, finding others, and stopping.
final class AtomixMembershipTest {

    private final Members members;

    AtomixMembershipTest(@TempDir Path folder) {
        members = new Members(folder);
    }

    @AfterEach
    void stop() {
        members.close();
    }

    @Test
    void aloneItIsACluster() {
        AtomixMembership a = members.start("a");

        assertThat(a.members()).containsExactly(a.self());
        assertThat(a.self().address()).matches("127\\.0\\.0\\.1:\\d+");
    }

    @Test
    void aPortThatIsTakenIsNamed() {
        String taken = members.start("a").self().address();

        assertThatThrownBy(
                        () -> AtomixMembership.join(MembershipConfig.of("b", taken), members.tls()))
                .isInstanceOf(IOException.class)
                .hasMessage("cannot listen on %s: Address already in use".formatted(taken));
    }

    @Test
    void anAddressOfAnotherHostIsNamed() {
        assertThatThrownBy(() ->
                        AtomixMembership.join(
                                MembershipConfig.of("b", "192.0.2.1:8401"), members.tls()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot listen on 192.0.2.1:8401: ");
    }

    @Test
    void aWildcardAddressIsNotAdvertised() {
        assertThatThrownBy(() ->
                        AtomixMembership.join(MembershipConfig.of("b", "0.0.0.0:0"), members.tls()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("other nodes cannot reach 0.0.0.0: advertise another address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "-a", "a/b", "ä"})
    void aNameIsPlain(String name) {
        assertThatThrownBy(() -> MembershipConfig.of(name, "127.0.0.1:0"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("node name ");
    }

    @Test
    void anUnreachableSeedIsLoggedOnceAndTriedAgain() {
        int port = FreePorts.any();
        String later = "127.0.0.1:" + port;
        try (LoggedLines logged = LoggedLines.of(ConnectionLog.class.getName())) {
            AtomixMembership a = members.start("a", config -> config.withJoin(List.of(later)));
            Background.until(() -> !logged.lines().isEmpty());
            AtomixMembership b =
                    members.start(
                            "b", _ -> MembershipConfig.of("b", later).withPeriods(Members.FAST));

            Members.awaitNames(List.of(a, b), "a", "b");

            assertThat(logged.lines())
                    .filteredOn(line -> !line.contains(": no response ")) // on a busy machine
                    .startsWith(
                            "WARN cannot reach %s: connection refused".formatted(later),
                            "INFO reached %s".formatted(later));
        }
    }

    @Test
    void membersAreFoundByDnsName() throws IOException {
        AtomixMembership a = members.start("a");
        int port = HostPort.parse(a.self().address()).port();
        MembershipConfig config = Members.config("b").withJoin(List.of("dns:///localhost:" + port));

        AtomixMembership b =
                members.add(
                        AtomixMembership.join(
                                config,
                                members.tls(),
                                _ -> List.of(InetAddress.ofLiteral("127.0.0.1"))));

        Members.awaitNames(List.of(a, b), "a", "b");
    }

    @Test
    void anUnknownDnsNameIsLoggedOnce() throws IOException {
        try (LoggedLines logged = LoggedLines.of(PeerFinder.class.getName())) {
            List<String> asked = new CopyOnWriteArrayList<>();
            members.add(
                    AtomixMembership.join(
                            Members.config("a").withJoin(List.of("dns:///nodes:8401")),
                            members.tls(),
                            name -> {
                                asked.add(name);
                                throw new UnknownHostException(name);
                            }));
            Background.until(() -> asked.size() >= 3);

            assertThat(logged.lines()).containsExactly("WARN cannot look up nodes, will retry");
        }
    }

    @Test
    void sevenMembersFindEachOther() {
        List<AtomixMembership> all = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e", "f", "g")) {
            all.add(members.start(name));
        }

        Members.awaitNames(all, "a", "b", "c", "d", "e", "f", "g");
        all.getLast().close();
        Members.awaitNames(all.subList(0, 6), "a", "b", "c", "d", "e", "f");
    }

    @Test
    void aMemberThatComesBackWithOtherTagsElsewhereHasJoined() {
        AtomixMembership a = members.start("a");
        AtomixMembership b = members.start("b");
        Heard heard = Heard.from(a);
        heard.await(1);
        b.stopWithoutLeaving();
        heard.await("failed b");

        AtomixMembership again =
                members.start(
                        "b",
                        config ->
                                config.withTag("rpc", "b:2").withJoin(List.of(a.self().address())));

        Background.until(() -> a.members().contains(again.self()));
        assertThat(heard.await(3)).containsExactly("joined b", "failed b", "joined b");
    }

    @Test
    void closingLeavesNoThreads() {
        Set<Thread> before = threads();
        AtomixMembership a = members.start("a");
        AtomixMembership b = members.start("b");
        Heard.from(a);
        Members.awaitNames(List.of(a, b), "a", "b");

        a.close();
        b.close();
        b.close();

        Background.until(() -> before.containsAll(threads()));
    }

    // Threads that Netty and the JDK keep for the whole process have other names.
    private static Set<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("(atomix|gossip|member).*"))
                .collect(Collectors.toSet());
    }

    @Test
    void aSeedIsSilentUntilAMemberOrThisNodeRespondsAtEachOfItsPresentAddresses()
            throws IOException {
        int port = FreePorts.any();
        AtomicReference<List<String>> dns = new AtomicReference<>(List.of());
        AtomixMembership a =
                members.add(
                        AtomixMembership.join(
                                MembershipConfig.of("a", "127.0.0.1:" + port)
                                        .withJoin(List.of("dns:///localhost:" + port)),
                                members.tls(),
                                name -> {
                                    List<String> now = Objects.requireNonNull(dns.get());
                                    if (now.isEmpty()) {
                                        throw new UnknownHostException(name);
                                    }
                                    return now.stream().map(InetAddress::ofLiteral).toList();
                                }));
        assertThat(a.silentSeeds()).containsExactly("localhost");

        dns.set(List.of("127.0.0.1", "127.0.0.2"));
        Background.until(() -> a.silentSeeds().equals(List.of("localhost/127.0.0.2:" + port)));

        dns.set(List.of("127.0.0.1"));
        assertThat(a.silentSeeds()).isEmpty();
    }
}
