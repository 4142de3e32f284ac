package proglog.discovery;

/// The last known state of a member. Immutable.
///
/// @param startId see [StartId]
record MemberState(Member member, String startId, MemberStatus status) {

    boolean isAlive() {
        return status == MemberStatus.ALIVE;
    }

    /// The state after the member was not seen any more: failed, unless it had left.
    MemberState unseen() {
        return isAlive() ? new MemberState(member, startId, MemberStatus.FAILED) : this;
    }

    /// Whether it is the same start of the same node, at the same address and with the same tags.
    boolean isSameMember(MemberState other) {
        return startId.equals(other.startId) && member.equals(other.member);
    }
}
