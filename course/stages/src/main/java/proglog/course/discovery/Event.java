package proglog.course.discovery;

/// Something that happened in a simulated network.
///
/// @param actor who sent the packet, or changed its belief
/// @param subject whom the packet was for, or whom the belief is about
record Event(int tick, Kind kind, String actor, String subject, String text) {

    enum Kind {
        /// What the check did: a start, a crash, a cut.
        SCRIPT,
        SENT,
        LOST,
        /// A copy of an old packet arrives.
        LATE,
        /// A node has learned of a member, of its tag, or that it is alive after all.
        GOOD_NEWS,
        /// A node suspects a member, or has dropped it.
        BAD_NEWS
    }

    boolean isBelief() {
        return kind == Kind.GOOD_NEWS || kind == Kind.BAD_NEWS;
    }

    boolean is(String actor, String subject) {
        return this.actor.equals(actor) && this.subject.equals(subject);
    }

    String line() {
        return "tick " + tick + ": " + text;
    }
}
