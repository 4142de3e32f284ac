package proglog.consensus.course;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;

/// Changes of the voters, and transfers of leadership, whose callers wait for their end. Only on
/// the leader. Not thread-safe.
final class ClusterChanges {

    /// @param isMade tells by Raft's state that the change is made
    private record Change(String name, Predicate<RaftCore> isMade, CompletableFuture<Void> done) {}

    private final ClusterNode self;
    private final AddressBook addresses;
    private final List<Change> changes = new ArrayList<>(); // of the voters
    private final List<Change> transfers = new ArrayList<>();

    ClusterChanges(ClusterNode self, AddressBook addresses) {
        this.self = self;
        this.addresses = addresses;
    }

    /// Notes the addresses of `node`, and gives it a vote when it has caught up.
    void add(RaftCore raft, ClusterNode node, CompletableFuture<Void> done) {
        String name = node.name();
        boolean isNoted = addresses.isNoted(node) || note(raft, node);
        if (isNoted && (isVoter(raft, name) || isCatchingUp(raft, name) || begin(raft, name))) {
            changes.add(new Change(name, now -> isVoter(now, name), done));
        } else {
            refuse(done);
        }
    }

    private boolean isCatchingUp(RaftCore raft, String name) {
        return changes.stream()
                .anyMatch(change -> change.name().equals(name) && !change.isMade().test(raft));
    }

    // Raft lets one node at a time catch up, the latest.
    private boolean begin(RaftCore raft, String name) {
        boolean isBegun = raft.addVoter(name);
        if (isBegun) {
            changes.forEach(change -> giveUp(raft, change, "another node is still catching up"));
        }
        return isBegun;
    }

    private static void giveUp(RaftCore raft, Change change, String why) {
        if (!change.isMade().test(raft)) {
            change.done().completeExceptionally(new LogUnavailableException(why));
        }
    }

    /// Takes the vote of the node `name`. If it has none, a majority confirms that.
    void remove(RaftCore raft, String name, CompletableFuture<Void> done) {
        boolean hasVote = isVoter(raft, name);
        boolean isSettled = addresses.isSettled(raft.commitIndex());
        boolean isRemoved = raft.removeVoter(name); // or gives up adding it
        if (hasVote ? isRemoved : isSettled && note(raft, self)) {
            changes.stream()
                    .filter(change -> change.name().equals(name))
                    .forEach(change -> giveUp(raft, change, name + " is removed"));
            changes.add(new Change(name, now -> !isVoter(now, name), done));
        } else {
            refuse(done);
        }
    }

    private static boolean isVoter(RaftCore raft, String name) {
        return raft.log().voters().contains(name);
    }

    private boolean note(RaftCore raft, ClusterNode node) {
        return raft.propose(addresses.toNoteWith(node)).isPresent();
    }

    private static void refuse(CompletableFuture<Void> done) {
        done.completeExceptionally(
                new LogUnavailableException(
                        "another membership change is not committed yet, or the node is the only"
                                + " voter"));
    }

    /// Hands leadership over to the node `name`.
    void transfer(RaftCore raft, String name, CompletableFuture<Void> done) {
        if (name.equals(raft.id())) {
            done.complete(null);
        } else if (raft.transferLeadership(name)) {
            transfers.add(new Change(name, now -> !now.leaderId().isEmpty(), done));
        } else {
            done.completeExceptionally(
                    new LogUnavailableException(
                            name + " is not a voter, so it cannot become the leader"));
        }
    }

    /// A leader at new addresses notes them.
    void noteOwnAddresses(RaftCore raft) {
        if (raft.role() == RaftRole.LEADER && !addresses.isNoted(self)) {
            note(raft, self);
        }
    }

    /// Ends what is done.
    void proceed(RaftCore raft) {
        if (raft.role() != RaftRole.LEADER) {
            end(transfers, raft);
            changes.forEach(change ->
                    change.done()
                            .completeExceptionally(
                                    new OutcomeUnknownException("this node lost leadership")));
            changes.clear();
        } else if (addresses.isSettled(raft.commitIndex())) {
            end(changes, raft);
        }
    }

    private static void end(List<Change> all, RaftCore raft) {
        all.removeIf(change -> {
            if (change.isMade().test(raft)) {
                change.done().complete(null);
            }
            return change.done().isDone();
        });
    }
}
