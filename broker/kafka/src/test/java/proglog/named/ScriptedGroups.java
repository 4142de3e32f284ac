package proglog.named;

import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;

/// A [GroupStore] without Raft: the test decides who leads and when changes commit. It is in this
/// package because only partitions may create a store. For one thread only.
public final class ScriptedGroups {

    private final GroupStore.State state = new GroupStore.State();
    private final Map<CompletableFuture<Boolean>, Bytes> pending = new LinkedHashMap<>();
    private boolean commitsAtOnce;
    private Leadership leadership = new Leadership(1, Optional.empty(), true);
    private final GroupStore store =
            new GroupStore(
                    (Consensus<?>)
                            Proxy.newProxyInstance(
                                    Consensus.class.getClassLoader(),
                                    new Class<?>[] {Consensus.class},
                                    (_, method, arguments) -> call(method.getName(), arguments)),
                    state);

    private Object call(String method, Object[] arguments) {
        return switch (method) {
            case "leadership" -> leadership;
            case "propose" -> {
                CompletableFuture<Boolean> result = new CompletableFuture<>();
                pending.put(result, (Bytes) arguments[1]);
                if (commitsAtOnce) {
                    commit();
                }
                yield result;
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    public GroupStore store() {
        return store;
    }

    /// Applies all proposed changes.
    public void commit() {
        pending.forEach((result, command) -> {
            if (command.byteAt(0) == CommandKind.ROSTERS) {
                state.applyRoster(CommandKind.content(command));
            } else {
                state.apply(CommandKind.content(command));
            }
            result.complete(true);
        });
        pending.clear();
    }

    /// Starts the next term, and loses the changes that are not committed.
    public void elect(boolean isSelf) {
        leadership = new Leadership(leadership.term() + 1, Optional.empty(), isSelf);
        fail();
    }

    /// Rejects the changes that are not committed, as a full disk does.
    public void fail() {
        pending.keySet()
                .forEach(result -> result.completeExceptionally(LogUnavailableException.closed()));
        pending.clear();
    }

    /// Commits each later change as soon as it is proposed.
    public void commitAtOnce() {
        commitsAtOnce = true;
    }
}
