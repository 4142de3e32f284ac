package proglog.raft.sim;

import proglog.raft.Raft;
import proglog.raft.RaftCore;

/// The Raft that is simulated, and what is asked of it. Immutable.
///
/// @param isStrict whether a run ends at the first step that breaks a rule. Otherwise it goes on
///   until harm is done, and only its story marks that step
/// @param origin the term and the index with which a run begins
record Subject(RaftCore.Factory factory, Milestone scope, boolean isStrict, Origin origin) {

    /// The package `proglog.raft`, whose methods have checks of their own for the rules.
    static final Subject RAFT = new Subject(Raft::new, Milestone.SEND_SNAPSHOTS, false);

    Subject(RaftCore.Factory factory, Milestone scope, boolean isStrict) {
        this(factory, scope, isStrict, Origin.ZERO);
    }

    Subject at(Milestone other) {
        return new Subject(factory, other, isStrict, origin);
    }

    Subject from(Origin other) {
        return new Subject(factory, scope, isStrict, other);
    }
}
