package proglog.storage.cli;

import java.nio.file.Path;
import proglog.storage.Damage;

/// Something unexpected in a log's files. Immutable.
///
/// @param kind how serious it is
/// @param file the file
/// @param damage the place in the file
/// @param consequence what it means for the log
record Finding(Kind kind, Path file, Damage damage, String consequence) {

    enum Kind {
        /// Records are lost or wrong, or an index is corrupt in a way that no crash explains.
        DAMAGE("damage"),
        /// An incomplete last write that was never acknowledged. Removed when the log is opened.
        TORN_TAIL("torn tail"),
        /// An index that is not used: it is rebuilt from its store when the log is opened.
        STALE_INDEX("stale index"),
        /// A file of an earlier state. Deleted when the log is opened.
        LEFTOVER("leftover"),
        /// A file that the process with the open log has deleted or replaced since the directory
        /// was listed.
        GONE("gone"),
        /// A file that cannot be read, so nothing is known about its content.
        UNREADABLE("unreadable");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /// The same, if the segment is no part of the log any more.
    Finding ofAFileThatIsGone() {
        return new Finding(
                Kind.GONE, file, damage, "the segment was deleted or replaced meanwhile");
    }

    @Override
    public String toString() {
        return "%s, %s; %s".formatted(file.getFileName(), damage, consequence);
    }
}
