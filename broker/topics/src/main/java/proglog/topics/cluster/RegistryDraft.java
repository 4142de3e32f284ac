package proglog.topics.cluster;

import java.util.function.UnaryOperator;
import proglog.topics.catalogue.RegistryChanges;
import proglog.topics.v1.Registry;

/// A registry with the [Edits] of one change. Not thread-safe.
public final class RegistryDraft implements Edit.Target {

    private static final int ITEM_BYTES = 1024; // about a user, or the settings of a group

    private Registry kept;
    private Registry edited;

    RegistryDraft(Registry base) {
        this.kept = base;
        this.edited = base;
    }

    Registry all() {
        return kept;
    }

    /// Applies `change`, and returns the revision on which this draft is based.
    public long edit(UnaryOperator<Registry> change) {
        edited = change.apply(kept);
        return kept.getRevision();
    }

    @Override
    public long editedBytes() {
        return RegistryChanges.isEmpty(RegistryChanges.between(kept, edited)) ? 0 : ITEM_BYTES;
    }

    @Override
    public void endEdit(boolean keeps) {
        kept = keeps ? edited : kept;
        edited = kept;
    }
}
