package proglog.topics.cluster;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.topics.catalogue.RegistryChanges;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RegistryChange;

/// Reads and changes the registry from any node. Thread-safe.
public record RegistryEditor(CatalogueEditor editor, NodeStatuses reports) {

    /// The registry, as far as this node knows.
    public Registry known() {
        return editor.catalogue().state().getRegistry();
    }

    /// The registry with every change that was committed before this call.
    public Registry current(Deadline deadline) {
        return editor.current(deadline).getRegistry();
    }

    /// Records in the catalogue that the cluster uses `format`, so that no older node can join it.
    /// Call this before the first write of that format. The [FormatGate] may reject it.
    public void use(int format, Deadline deadline) {
        var _ =
                editor.converge(
                        "the format",
                        all ->
                                Optional.of(raise(all, format))
                                        .filter(_ -> all.getFormat() < format),
                        deadline);
    }

    /// Whether this node may write `format`. If the cluster does not use it yet, it begins to,
    /// unless a node holds it back or no majority is up. Fails if the default log is merely late.
    public boolean tryUse(int format, Deadline deadline) {
        if (editor.catalogue().state().getFormat() >= format) {
            return true;
        }
        if (editor.gate().isHeldBack(format)) {
            return false;
        }
        try {
            use(format, deadline);
            return true;
        } catch (StatusRuntimeException _) { // the gate has asked the nodes
            return false;
        } catch (CommitLogException late) {
            if (reports.areFresh()) {
                throw late;
            }
            return false;
        }
    }

    // An empty change of the registry, which each version of that format applies.
    private static Change raise(CatalogueState all, int format) {
        return Change.newBuilder()
                .setRegistry(
                        RegistryChange.newBuilder().setRevision(all.getRegistry().getRevision()))
                .setFormat(format)
                .build();
    }

    /// Edits the registry until `wanted` makes no more changes, and returns the result. So `wanted`
    /// must be idempotent. It may throw.
    public Registry edit(UnaryOperator<Registry> wanted, Deadline deadline) {
        return editor.converge(
                        "the registry",
                        all -> change(all.getRegistry(), wanted.apply(all.getRegistry())),
                        deadline)
                .getRegistry();
    }

    /// Like [#edit], for the items of one request.
    public Edits<RegistryDraft> edits(boolean onlyChecks) {
        return new Edits<>(all -> {
            if (onlyChecks) {
                RegistryDraft draft = new RegistryDraft(current(Deadline.never()));
                all.forEach(edit -> edit.check(draft));
            } else {
                Edits.commit(all, this::converge, Deadline.never());
            }
        });
    }

    private void converge(Consumer<RegistryDraft> edits) {
        UnaryOperator<Registry> wanted =
                all -> {
                    RegistryDraft draft = new RegistryDraft(all);
                    edits.accept(draft);
                    return draft.all();
                };
        var _ = edit(wanted, Deadline.never());
    }

    private static Optional<Change> change(Registry before, Registry after) {
        RegistryChange change = RegistryChanges.between(before, after);
        if (RegistryChanges.isEmpty(change)) {
            return Optional.empty();
        }
        return Optional.of(Change.newBuilder().setRegistry(change).build());
    }

    /// Waits some seconds at most until each node knows `revision`. Returns the names of those that
    /// have not said so.
    public List<String> awaitSpread(long revision) {
        return new RegistrySpread(editor.catalogue(), reports).await(revision);
    }
}
