package proglog.discovery;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import proglog.Bytes;

/// Asks other members for the members that they know. Thread-safe.
///
/// This is anti-entropy: a member that gossip has missed catches up here, however old the news is.
final class PeerExchange {

    private static final String TYPE = "proglog-acquaintances";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Transport transport;

    private PeerExchange(Transport transport) {
        this.transport = transport;
    }

    /// Starts to serve such requests from `view`.
    static PeerExchange start(Transport transport, Supplier<MembershipView> view) {
        transport
                .handlers()
                .put(TYPE, (_, _) -> CompletableFuture.completedFuture(encode(view.get().alive())));
        return new PeerExchange(transport);
    }

    private static Bytes encode(List<Member> members) {
        return Bytes.utf8(String.join("\n", members.stream().map(Member::address).toList()));
    }

    /// The addresses of the members that the peer at `address` knows; empty if it does not respond.
    CompletableFuture<List<String>> of(String address) {
        return transport
                .connections()
                .to(address)
                .request(TYPE, Bytes.EMPTY, TIMEOUT)
                .thenApply(answer -> answer.toUtf8().lines().toList())
                .exceptionally(_ -> List.of());
    }

    /// Asks several members, and waits at most a second for their responses.
    Set<String> ofAll(Collection<String> addresses) {
        List<CompletableFuture<List<String>>> responses = addresses.stream().map(this::of).toList();
        Set<String> all = new LinkedHashSet<>();
        responses.forEach(answer -> all.addAll(answer.join()));
        return all;
    }
}
