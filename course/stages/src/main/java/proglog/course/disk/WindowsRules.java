package proglog.course.disk;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.course.Warning;

/// Warns of the calls that a [SimulatedDisk] carries out as Linux does, and that Windows rejects or
/// ignores. The caller holds the disk's lock.
record WindowsRules(SimulatedDisk disk, Consumer<Warning> warnings) {

    /// Before `moved` gets the name of `replaced`, or a free one.
    void rename(String source, Node moved, String target, Optional<Node> replaced) {
        if (replaced.filter(this::isOpen).isPresent()) {
            warn(
                    "Files.move",
                    "renames %s onto %s, which is open"
                            .formatted(Operation.nameOf(source), Operation.nameOf(target)),
                    "Windows can reject that. Close the old file first, or give the new file a new"
                            + " name.");
        }
        String name = Operation.nameOf(source);
        openBelow(name, moved)
                .ifPresent(open ->
                        warn(
                                "Files.move",
                                "renames the directory %s while %s is open".formatted(name, open),
                                "Windows rejects that. Close all files in the directory first, and"
                                        + " open them again under their new names."));
    }

    /// Before a sync through a channel that cannot write.
    void syncWithoutWriting(String path, Node node) {
        if (node instanceof Node.File) {
            warn(
                    "FileChannel.force",
                    "syncs %s through a channel that only reads".formatted(Operation.nameOf(path)),
                    "On Windows, that call returns without a sync. Open the file with WRITE.");
        }
    }

    // By nodes and not by paths, because a file may have been renamed since it was opened.
    private Optional<String> openBelow(String path, Node node) {
        if (!(node instanceof Node.Folder folder)) {
            return Optional.empty();
        }
        return folder.visible.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(entry -> {
                    String below = path + "/" + Operation.nameOf(entry.getKey());
                    Node child = entry.getValue();
                    return (isOpen(child) ? Optional.of(below) : openBelow(below, child)).stream();
                })
                .findFirst();
    }

    private boolean isOpen(Node node) {
        return disk.channels.stream().anyMatch(channel -> channel.node().equals(node))
                || disk.listings.values().stream().anyMatch(open -> open.folder().equals(node));
    }

    private void warn(String method, String deed, String advice) {
        warnings.accept(Warning.of(method, new Throwable().getStackTrace(), deed, advice));
    }
}
