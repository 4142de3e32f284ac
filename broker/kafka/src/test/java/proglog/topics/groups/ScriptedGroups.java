package proglog.topics.groups;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.storage.ExpiryClock;
import proglog.topics.catalogue.CommandKind;

/// A [GroupStore] without Raft: the test decides who leads and when changes commit. It is in this
/// package because only partitions may create a store. For one thread only.
public final class ScriptedGroups {

    private record Proposal(Bytes command, CompletableFuture<Boolean> result) {}

    private final GroupStore.State state = new GroupStore.State();
    private final List<Proposal> pending = new ArrayList<>();
    private boolean commitsAtOnce;
    private Leadership leadership = new Leadership(1, Optional.empty(), true);
    private Duration clusterAhead = Duration.ZERO;
    private Duration clockError = Duration.ZERO;
    private final ExpiryClock clock =
            new ExpiryClock() {
                @Override
                public Instant instant() {
                    return reached().plus(clockError);
                }

                @Override
                public Instant reached() {
                    return Instant.now().plus(clusterAhead);
                }
            };
    private final GroupStore store =
            new GroupStore(
                    (Consensus<?>)
                            Proxy.newProxyInstance(
                                    Consensus.class.getClassLoader(),
                                    new Class<?>[] {Consensus.class},
                                    (_, method, arguments) -> call(method.getName(), arguments)),
                    state,
                    clock);

    private Object call(String method, Object[] arguments) {
        return switch (method) {
            case "leadership" -> leadership;
            case "propose" -> {
                CompletableFuture<Boolean> result = new CompletableFuture<>();
                pending.add(new Proposal((Bytes) arguments[1], result));
                if (commitsAtOnce) {
                    commit();
                }
                yield result;
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    /// The time that is reached is `ahead` of the system's, and the time to store `doubt` more.
    public void setClock(Duration ahead, Duration doubt) {
        clusterAhead = ahead;
        clockError = doubt;
    }

    public GroupStore store() {
        return store;
    }

    /// Applies all proposed changes.
    public void commit() {
        for (Proposal proposal : pending) {
            Bytes command = proposal.command();
            if (command.byteAt(0) == CommandKind.ROSTERS) {
                state.applyRoster(CommandKind.content(command));
            } else {
                state.apply(CommandKind.content(command));
            }
            proposal.result().complete(true);
        }
        pending.clear();
    }

    /// Starts the next term, and loses the changes that are not committed.
    public void elect(boolean isSelf) {
        leadership = new Leadership(leadership.term() + 1, Optional.empty(), isSelf);
        fail();
    }

    /// Rejects the changes that are not committed, as a full disk does.
    public void fail() {
        pending.forEach(
                one -> one.result().completeExceptionally(LogUnavailableException.closed()));
        pending.clear();
    }

    /// Commits each later change as soon as it is proposed.
    public void commitAtOnce() {
        commitsAtOnce = true;
    }
}
