package proglog.discovery;

import java.util.Optional;
import java.util.function.Supplier;

/// Decides which nodes this one connects with. Immutable; it reads the current view.
///
/// A name belongs to the first node that uses it, until that node has left or failed. A node with
/// the same name and the same address is the same node after a restart.
record HandshakeCheck(Hello self, Supplier<MembershipView> view) {

    Verdict judge(Hello other) {
        if (!other.clusterId().equals(self.clusterId())) {
            return new Verdict.Refused(
                    "%s belongs to the cluster %s, %s to the cluster %s"
                            .formatted(
                                    other.name(),
                                    other.clusterId(),
                                    self.name(),
                                    self.clusterId()));
        }
        if (other.startId().equals(self.startId())) {
            return new Verdict.Itself();
        }
        return holder(other.name())
                .filter(address -> !address.equals(other.address()))
                .<Verdict>map(address ->
                        new Verdict.Refused(
                                "the name %s of %s is taken by %s"
                                        .formatted(other.name(), other.address(), address)))
                .orElseGet(Verdict.Welcome::new);
    }

    private Optional<String> holder(String name) {
        return name.equals(self.name())
                ? Optional.of(self.address())
                : view.get()
                        .state(name)
                        .filter(MemberState::isAlive)
                        .map(known -> known.member().address());
    }

    /// Whether the member at `address` has left, so that no response is expected from there.
    boolean hasLeft(String address) {
        return view.get().byName().values().stream()
                .anyMatch(known ->
                        known.status() == MemberStatus.LEFT
                                && known.member().address().equals(address));
    }
}
