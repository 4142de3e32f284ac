package proglog.storage.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import proglog.storage.SegmentFiles;

/// Which files the stores of a log were when its directory was listed. Immutable.
///
/// A process that has the log open deletes stores, and replaces them by others of the same name.
/// Those need not fit the rest of what was listed, and that is not corruption.
final class ListedStores {

    private static final Object MISSING = "missing";

    private final Map<Path, Object> identities;

    private ListedStores(Map<Path, Object> identities) {
        this.identities = identities;
    }

    static ListedStores of(List<SegmentFiles> segments) {
        Map<Path, Object> identities = new HashMap<>();
        segments.forEach(files -> identities.put(files.store(), identity(files.store())));
        return new ListedStores(identities);
    }

    /// Whether `store` was listed, and has been deleted or replaced since.
    boolean isGone(Path store) {
        Object listed = identities.get(store);
        return listed != null && (listed.equals(MISSING) || !listed.equals(identity(store)));
    }

    private static Object identity(Path store) {
        try {
            BasicFileAttributes facts = Files.readAttributes(store, BasicFileAttributes.class);
            return Objects.requireNonNullElse(facts.fileKey(), facts.creationTime());
        } catch (NoSuchFileException _) {
            return MISSING;
        } catch (IOException _) { // reading it will say why
            return store;
        }
    }
}
