package proglog.discovery;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Tells whether an address may belong to a member that this node does not know yet. Immutable; it
/// reads the current view.
///
/// @param met the node that responded last at an address
record UnknownPeers(
        Hello self, Supplier<MembershipView> view, Function<String, Optional<Hello>> met) {

    boolean mayBeAt(String address) {
        MembershipView now = view.get();
        return !address.equals(self.address())
                && now.alive().stream().noneMatch(member -> member.address().equals(address))
                && met.apply(address).filter(node -> isKnown(node, now)).isEmpty();
    }

    // A DNS name may lead to a known member, or to this node.
    private boolean isKnown(Hello node, MembershipView now) {
        return node.startId().equals(self.startId())
                || now.state(node.name())
                        .filter(MemberState::isAlive)
                        .filter(known -> known.startId().equals(node.startId()))
                        .isPresent();
    }
}
