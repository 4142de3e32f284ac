package mylog.discovery;

import java.net.InetSocketAddress;

/// What is said about a member. Only the member itself raises its `incarnation`.
record Member(String name, InetSocketAddress address, String tag, int incarnation, State state) {

    enum State {
        ALIVE,
        SUSPECT,
        DEAD
    }

    /// The higher incarnation wins, then the worse state. So the order of arrival does not matter.
    boolean overrides(Member known) {
        return incarnation > known.incarnation
                || (incarnation == known.incarnation && state.compareTo(known.state) > 0);
    }

    Member as(State next) {
        return new Member(name, address, tag, incarnation, next);
    }
}
