package mylog.discovery;

import java.net.InetSocketAddress;

/// What is said about a member.
record Member(String name, InetSocketAddress address, String tag, State state) {

    enum State {
        ALIVE,
        DEAD
    }

    /// A death wins. So the order of arrival does not matter.
    boolean overrides(Member known) {
        return state.compareTo(known.state) > 0;
    }

    Member as(State next) {
        return new Member(name, address, tag, next);
    }
}
