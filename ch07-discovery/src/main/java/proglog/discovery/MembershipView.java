package proglog.discovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The last known state of every other member that was ever seen. Immutable.
///
/// ```
///             seen                      not seen any more
///   (unknown) ────▶ ALIVE ──────────────────────────▶ FAILED
///                   │  ▲ seen                          │
///            leaves │  └───────────────────────────────┘
///                   ▼
///                  LEFT ── seen with another start id ──▶ ALIVE
/// ```
record MembershipView(Map<String, MemberState> byName) {

    static final MembershipView EMPTY = new MembershipView(Map.of());

    /// The view that results from observing exactly the members in `seen`.
    MembershipView next(Collection<MemberState> seen) {
        Map<String, MemberState> next = new TreeMap<>();
        byName.forEach((name, known) -> next.put(name, known.unseen()));
        for (MemberState now : seen) {
            next.merge(now.member().name(), now, MembershipView::newer);
        }
        return new MembershipView(next);
    }

    // Older gossip may arrive after the news that the member has left.
    private static MemberState newer(MemberState known, MemberState now) {
        return known.status() == MemberStatus.LEFT && known.startId().equals(now.startId())
                ? known
                : now;
    }

    /// The events that lead from the view `told` to this one, sorted by name. A member that joined
    /// and left in between causes no event.
    List<MembershipEvent> since(MembershipView told) {
        List<MembershipEvent> events = new ArrayList<>();
        byName.forEach((name, now) -> {
            Optional<MemberState> before = told.state(name).filter(MemberState::isAlive);
            event(before, now).ifPresent(events::add);
        });
        return events;
    }

    private static Optional<MembershipEvent> event(Optional<MemberState> before, MemberState now) {
        boolean hasChanged =
                now.isAlive() ? before.filter(now::isSameMember).isEmpty() : before.isPresent();
        return hasChanged ? Optional.of(event(now)) : Optional.empty();
    }

    private static MembershipEvent event(MemberState now) {
        return switch (now.status()) {
            case ALIVE -> new MembershipEvent.Joined(now.member());
            case FAILED -> new MembershipEvent.Failed(now.member());
            case LEFT -> new MembershipEvent.Left(now.member());
        };
    }

    Optional<MemberState> state(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// The members that are alive, sorted by name.
    List<Member> alive() {
        return byName.values().stream()
                .filter(MemberState::isAlive)
                .map(MemberState::member)
                .toList();
    }

    /// The members that have failed, sorted by name.
    List<Member> failed() {
        return byName.values().stream()
                .filter(known -> known.status() == MemberStatus.FAILED)
                .map(MemberState::member)
                .toList();
    }
}
