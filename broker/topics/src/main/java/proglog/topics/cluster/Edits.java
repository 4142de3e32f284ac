package proglog.topics.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.Deadline;

/// Collects the items of a request, and commits them as one change of the catalogue. Each item has
/// its own outcome and its own [Mandate], so one that fails leaves the others alone. Not
/// thread-safe.
///
/// An item waits for a further change if the Raft entry is full, if an earlier item has the same
/// key, or if the compare-and-set keeps failing.
public final class Edits<D extends Edit.Target> {

    /// An entry of this size takes no further item. An item is never split.
    static final int ENTRY_BYTES = 1 << 20;

    private static final int WHOLE_ATTEMPTS = 3;

    private final Consumer<List<Edit<D, ?>>> commit;
    private final List<Edit<D, ?>> added = new ArrayList<>();

    /// @param commit completes the outcome of each item, or throws
    public Edits(Consumer<List<Edit<D, ?>>> commit) {
        this.commit = commit;
    }

    /// Adds an [Edit], and returns its outcome. Asking for an outcome commits all items so far.
    public <T> Supplier<T> add(String key, Function<D, T> change) {
        return add(new Edit<>(key, change));
    }

    public <T> Supplier<T> add(Edit<D, T> edit) {
        added.add(edit);
        return () -> {
            flush();
            return Deadline.never().await(edit.outcome());
        };
    }

    private void flush() {
        List<Edit<D, ?>> all = List.copyOf(added);
        added.clear();
        try {
            if (!all.isEmpty()) {
                commit.accept(all);
            }
        } catch (RuntimeException failure) {
            all.forEach(edit -> edit.outcome().completeExceptionally(failure));
        }
    }

    /// Commits `edits` in as few changes as possible.
    ///
    /// @param converge lets its argument edit a draft of the current catalogue, and proposes that
    ///   draft, until nothing is left to change
    public static <D extends Edit.Target> void commit(
            List<Edit<D, ?>> edits, Consumer<Consumer<D>> converge, Deadline deadline) {
        Deadline retries = deadline.atMost(CatalogueEditor.PATIENCE);
        while (!edits.stream().allMatch(edit -> edit.outcome().isDone())) {
            List<Edit<D, ?>> taken = new ArrayList<>(edits);
            AtomicInteger attempts = new AtomicInteger();
            converge.accept(draft -> fill(draft, taken, attempts.getAndIncrement(), retries));
        }
    }

    // Leaves in `taken` the items that have changed the draft. A change fails if another one has
    // touched any of its partitions, so a smaller one has a better chance.
    private static <D extends Edit.Target> void fill(
            D draft, List<Edit<D, ?>> taken, int attempts, Deadline retries) {
        List<Edit<D, ?>> offered = List.copyOf(taken);
        int most = attempts < WHOLE_ATTEMPTS ? offered.size() : Math.ceilDiv(offered.size(), 2);
        Set<String> keys = new HashSet<>();
        long bytes = 0;
        taken.clear();
        for (Edit<D, ?> edit : offered) {
            boolean fits = bytes < ENTRY_BYTES && taken.size() < most;
            if (fits && !edit.outcome().isDone() && !keys.contains(edit.key())) {
                long more = edit.applyTo(draft, attempts > 0, retries);
                if (more > 0) {
                    bytes += more;
                    keys.add(edit.key());
                    taken.add(edit);
                }
            }
        }
    }
}
