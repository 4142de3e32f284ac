package proglog.torture;

import java.util.Set;
import java.util.regex.Pattern;

/// The root causes that a server log may have. Any other exception fails the run.
enum ExpectedCause {
    /// The shim fails syncs and reads with `EIO`.
    IO_ERROR(
            "Input/output error|FailedSyncException",
            FaultKind.FAILING_SYNC,
            FaultKind.FAILING_READS),
    /// `FileDescriptor.sync` does not say which error it got.
    FAILED_SYNC("SyncFailedException", FaultKind.FAILING_SYNC, FaultKind.FULL_DISK),
    /// The run fills the disk.
    NO_SPACE("No space left on device", FaultKind.FULL_DISK),
    /// The shim rejects new files and sockets with `EMFILE`.
    NO_DESCRIPTORS("Too many open files", FaultKind.NO_DESCRIPTORS),
    /// JRaft empties a snapshot's directory with `File.listFiles`, which hides that `EMFILE`.
    FAILED_LISTING(
            "Unknown I/O error listing contents of directory|/snapshots/temp cannot be emptied$",
            FaultKind.NO_DESCRIPTORS),
    /// The run makes the directory of the snapshots immutable.
    IMMUTABLE("Operation not permitted|^java\\.n?io\\..*/snapshots", FaultKind.FAILING_SNAPSHOT),
    /// The run flips a bit in a file.
    CORRUPTION("Corrupt\\w*Exception", FaultKind.DAMAGED_ENTRY, FaultKind.FLIPPED_BIT),
    /// JRaft reports a failure of its storage without the cause, which has a line of its own.
    RAFT_STORAGE(
            "RaftException.*ERROR_TYPE_(LOG|STABLE|META|SNAPSHOT)",
            FaultKind.FAILING_SYNC,
            FaultKind.FAILING_READS,
            FaultKind.FULL_DISK,
            FaultKind.NO_DESCRIPTORS,
            FaultKind.FAILING_SNAPSHOT,
            FaultKind.DAMAGED_ENTRY,
            FaultKind.FLIPPED_BIT),
    /// In every run, peers and clients start late, respond late and go away.
    CONNECTION(
            "(Connect|NoRouteToHost|Timeout|StacklessClosedChannel)Exception|Connection"
                    + " (reset|timed out)|Broken pipe|Exception:"
                    + " (UNAVAILABLE|CANCELLED|DEADLINE_EXCEEDED)"),
    /// A node interrupts the work for a call that its client has cancelled.
    CANCELLATION("InterruptedException"),
    /// A log documents these for elections, retention and its deletion.
    DOCUMENTED(
            "^proglog\\.\\S*(LogUnavailable|NotLeader|OutcomeUnknown|OffsetOutOfRange|LogReplaced)Exception");

    private final Pattern pattern;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<FaultKind> faults;

    ExpectedCause(String pattern, FaultKind... faults) {
        this.pattern = Pattern.compile(pattern);
        this.faults = Set.of(faults);
    }

    /// Whether this explains `cause` after the `injected` faults. Only a fault explains an
    /// exception that the node has not handled.
    boolean explains(String cause, boolean isHandled, Set<FaultKind> injected) {
        return pattern.matcher(cause).find()
                && (faults.isEmpty() ? isHandled : faults.stream().anyMatch(injected::contains));
    }
}
