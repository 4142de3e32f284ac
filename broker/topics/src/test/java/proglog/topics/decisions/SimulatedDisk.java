package proglog.topics.decisions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The directories of a node's replicas. What is here survives a kill.
final class SimulatedDisk {

    static final int NO_VOTE = -1;

    /// The vote in term 1 of a partition that is born with a leader.
    static final int SPENT = -2;

    /// The files of one replica.
    static final class Directory {
        long ticket;
        boolean hasStore; // of a log, which may be blank
        boolean hasOwner; // a founder of a born partition writes none
        boolean wasOpen;
        boolean hasLostState; // which no code but the checks may know
        boolean isCorrupt;
        boolean hasConflictNote;
        boolean lacksVote; // the file
        String group = "";
        long term;
        int vote = NO_VOTE;
        LogEntry log = LogEntry.NONE;

        /// Creates the blank files of a new replica, unless it has some.
        void complete(boolean isBorn) {
            if (isBorn && !hasLog() && term == 0) {
                lacksVote = false;
                term = 1;
                vote = SPENT;
            }
            hasStore = true;
        }

        /// Makes `node` the only voter of the new `seeded`, in a term of at least `seconds`.
        void seed(String seeded, int node, long seconds) {
            group = seeded;
            hasStore = true;
            hasOwner = true;
            hasConflictNote = false;
            hasLostState = false;
            lacksVote = false;
            term = Math.max(Math.max(term, log.term) + 1, seconds);
            vote = node;
            log = log.thenVoters(term, 1 << node).thenVoters(term, 1 << node);
        }

        boolean hasLog() {
            return hasStore && (log.index > 0 || hasOwner || (term > 0 && vote != SPENT));
        }

        void loseLog() {
            hasLostState = wasOpen;
            hasStore = false;
            log = LogEntry.NONE;
        }

        void loseVote() {
            hasLostState = wasOpen;
            lacksVote = true;
            term = 0;
            vote = NO_VOTE;
        }

        private FileView view(Optional<FileView> aside) {
            return new FileView(
                    ticket,
                    hasLog(),
                    hasStore && !hasLog() && !lacksVote,
                    false,
                    group,
                    hasConflictNote,
                    false,
                    false,
                    aside);
        }
    }

    private final Map<Long, Directory> replicas = new HashMap<>();
    private final Map<Long, Directory> aside = new HashMap<>();
    private final List<LogEntry> kept = new ArrayList<>(); // until an operator deletes them

    /// The index of the last change of the catalogue in the node's default log.
    int catalogueIndex;

    boolean isFull;

    Optional<Directory> find(long id) {
        return Optional.ofNullable(replicas.get(id));
    }

    Directory create(long id) {
        return replicas.computeIfAbsent(id, _ -> new Directory());
    }

    /// Leaves no directory. One with a log replaces the one that was set aside before.
    void setAside(long id) {
        Directory files = replicas.remove(id);
        if (files != null && files.hasLog()) {
            aside.put(id, files);
        }
    }

    void keep(long id) {
        kept.add(Objects.requireNonNull(replicas.remove(id)).log);
    }

    void delete(long id) {
        replicas.remove(id);
    }

    void deleteAside(long id) {
        aside.remove(id);
    }

    /// Whether a log of the partition `id` has `entry`, even if it was set aside.
    boolean has(long id, LogEntry entry) {
        return Stream.of(replicas.get(id), aside.get(id))
                        .anyMatch(files -> files != null && files.log.contains(entry))
                || kept.stream().anyMatch(log -> log.contains(entry));
    }

    FileView view(long id) {
        return find(id).orElseGet(Directory::new)
                .view(Optional.ofNullable(aside.get(id)).map(one -> one.view(Optional.empty())));
    }

    List<Long> ids() {
        return Stream.concat(replicas.keySet().stream(), aside.keySet().stream())
                .distinct()
                .toList();
    }
}
