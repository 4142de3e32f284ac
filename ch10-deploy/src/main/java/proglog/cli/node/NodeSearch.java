package proglog.cli.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.Deadline;

/// Finds the processes of a local cluster's nodes, without any clock.
///
/// A node runs if a process holds the lock of its [PidFile] or, should that file be lost, the lock
/// of its Raft log.
public final class NodeSearch {

    private NodeSearch() {}

    /// Whether one of `nodes` runs, even as a process that this one cannot see.
    public static boolean anyRuns(List<LocalNode> nodes) throws IOException {
        for (LocalNode node : nodes) {
            if (firstHeld(locks(node)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /// The process of `node`. Fails if the holder of its lock is not among this system's processes.
    static Optional<ProcessHandle> processOf(LocalNode node) throws IOException {
        Deadline end = Deadline.after(LockFile.TIMEOUT);
        Optional<LockFile> held = firstHeld(locks(node));
        for (; held.isPresent(); held = firstHeld(locks(node))) {
            Optional<ProcessHandle> holder = holder(held.get());
            if (holder.isPresent()) {
                return holder;
            }
            // The holder may be about to write its id, or to end.
            if (!end.pause(LockFile.PERIOD)) {
                throw new IOException(
                        "%s is locked by a process that is no node here, perhaps one in a container; stop that process first"
                                .formatted(held.get().path()));
            }
        }
        return Optional.empty();
    }

    /// The processes of `nodes`, also those that have neither a lock nor a pid file yet. Cancels
    /// the starts under way, so no other process becomes one of `nodes` afterwards. The caller
    /// holds the cluster's lock.
    ///
    /// @param failures gets the reason for each node whose process cannot be found
    static Map<ProcessHandle, LocalNode> allToStop(
            List<LocalNode> nodes, Consumer<IOException> failures) {
        Map<ProcessHandle, LocalNode> found = new LinkedHashMap<>();
        for (LocalNode node : nodes) {
            try {
                Optional<ProcessHandle> process = processOf(node);
                if (process.isEmpty() && !new PidFile(node.pidFile()).delete()) {
                    process = processOf(node); // it has taken its lock in between
                }
                process.ifPresent(running -> found.put(running, node));
            } catch (IOException failure) {
                failures.accept(failure);
            }
        }
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            ProcessArguments.of(process)
                    .flatMap(arguments -> nodes.stream().filter(arguments::serve).findFirst())
                    .ifPresent(node -> found.putIfAbsent(process, node));
        }
        return found;
    }

    /// Fails if any process has one of the logs of `node` open, or has locked its pid file.
    static void requireUnused(LocalNode node) throws IOException {
        List<Path> locks;
        try (Stream<Path> files = Files.walk(node.folder())) {
            locks = files.filter(NodeSearch::isLock).toList();
        } catch (UncheckedIOException changing) {
            throw changing.getCause();
        }
        // Windows releases the locks of a process a moment after its end.
        Deadline end = Deadline.after(LockFile.TIMEOUT);
        for (var held = firstHeld(locks); held.isPresent(); held = firstHeld(locks)) {
            if (!end.pause(LockFile.PERIOD)) {
                throw new IOException(
                        "nothing was deleted, because %s has locked %s; stop it first"
                                .formatted(
                                        held.get()
                                                .heldText()
                                                .filter(text -> text.startsWith("process "))
                                                .orElse("a process"),
                                        held.get().path()));
            }
        }
    }

    private static boolean isLock(Path file) {
        return Stream.of(PidFile.NAME, "LOCK", "lock").anyMatch(file::endsWith) // the last: Atomix
                && Files.isRegularFile(file);
    }

    private static List<Path> locks(LocalNode node) {
        return List.of(node.pidFile(), node.data().resolve("log").resolve("LOCK"));
    }

    private static Optional<LockFile> firstHeld(List<Path> files) throws IOException {
        for (Path file : files) {
            LockFile lock = new LockFile(file);
            if (lock.heldText().isPresent()) {
                return Optional.of(lock);
            }
        }
        return Optional.empty();
    }

    private static Optional<ProcessHandle> holder(LockFile lock) throws IOException {
        Optional<String> text = lock.heldText();
        // An id from a container belongs to another program here.
        Optional<ProcessHandle> process =
                text.flatMap(PidFile::processIn)
                        .filter(named ->
                                ProcessArguments.of(named)
                                        .map(ProcessArguments::mayServe)
                                        .orElse(true));
        // If the lock has outlasted the look-up, the id was not reused before it. A handle sends no
        // signal to a later process with its id.
        return lock.heldText().equals(text) ? process : Optional.empty();
    }
}
