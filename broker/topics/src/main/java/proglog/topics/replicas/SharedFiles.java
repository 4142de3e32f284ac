package proglog.topics.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.SharedIds;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// The files of a stopped node under an id that several partitions have had. A seed adopts whatever
/// is in its directory, so no files of another partition may stay there. Immutable, but for the
/// files.
///
/// @param partitions those that have the id now
public record SharedFiles(ReplicaFiles files, List<PartitionEntry> partitions) {

    /// Sets aside permanently whatever a seed in `data` must not adopt, and returns a warning for
    /// each directory.
    public static List<String> setAside(Path data, CatalogueState all) throws IOException {
        SharedIds shared = SharedIds.of(all);
        List<String> warnings = new ArrayList<>();
        for (long id : ReplicaFiles.ids(data)) {
            if (shared.wasEverShared(id)) {
                List<PartitionEntry> partitions =
                        all.getPartitionsMap().values().stream()
                                .filter(partition -> partition.getId() == id)
                                .toList();
                warnings.addAll(new SharedFiles(ReplicaFiles.of(data, id), partitions).setAside());
            }
        }
        return warnings;
    }

    private List<String> setAside() throws IOException {
        List<String> warnings = new ArrayList<>();
        if (isInDoubt(files)) {
            warnings.add(warning(files.setAsideForGood()));
        }
        if (isInDoubt(new ReplicaFiles(files.aside()))) {
            warnings.add(warning(files.keepAsideForGood()));
        }
        return warnings;
    }

    // If the only partition is a seed already, a restore or a recovery has chosen its files.
    private boolean isInDoubt(ReplicaFiles some) throws IOException {
        boolean areOfSurvivor =
                partitions.size() == 1
                        && (some.isSeparated()
                                || owner(some).isPresent()
                                || partitions.getFirst().getReplicasList().stream()
                                        .anyMatch(one ->
                                                one.getPhase() == ReplicaEntry.Phase.PHASE_SEED));
        return some.hasLog() && !areOfSurvivor;
    }

    // The ticket of any node counts, because the operator may have copied the files from there.
    private Optional<PartitionEntry> owner(ReplicaFiles some) throws IOException {
        Optional<Long> ticket = some.ticket();
        return partitions.stream()
                .filter(partition ->
                        partition.getReplicasList().stream()
                                .anyMatch(one -> ticket.equals(Optional.of(one.getTicket()))))
                .findAny();
    }

    private String warning(Path kept) throws IOException {
        return ("WARNING: two partitions have had one id, so the files of %s were set aside in %s."
                        + " Read them with `%s`. If they belong to the"
                        + " partition that you keep, rename the directory to %s while the node is"
                        + " stopped")
                .formatted(
                        owner(new ReplicaFiles(kept))
                                .map(partition -> "'%s'".formatted(partition.getName()))
                                .orElse("one of them"),
                        kept,
                        ShellCommand.of("proglog log dump --records").argument(kept.resolve("log")),
                        files.directory());
    }
}
