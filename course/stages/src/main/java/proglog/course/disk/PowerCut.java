package proglog.course.disk;

import java.util.HashMap;
import java.util.Map;

/// What becomes of the unsynced changes when the power fails.
///
/// @param file the path of the file that is torn; empty if none is
/// @param tear how that file is torn
/// @param split how many of its unsynced bytes are the earlier part
/// @param keepsOthers whether the changes of all other files reach the disk, or none
/// @param names which of the unsynced creations, renames and deletions reach the disk
public record PowerCut(String file, Tear tear, int split, boolean keepsOthers, Names names) {

    /// Which of a folder's unsynced changes reach the disk.
    public enum Names {
        ALL,
        NONE,
        /// The last one, without those before it.
        LAST;

        Map<String, Node> of(Node.Folder folder) {
            Map<String, Node> entries = new HashMap<>(this == ALL ? folder.visible : folder.synced);
            if (this == LAST && !folder.unsynced.isEmpty()) {
                folder.unsynced.getLast().applyTo(entries);
            }
            return entries;
        }
    }

    /// Every unsynced byte is lost.
    public static PowerCut losingBytes(Names names) {
        return new PowerCut("", Tear.NOTHING, 0, false, names);
    }

    /// One file is torn. The others lose their unsynced bytes, and all names stay.
    public static PowerCut tearing(String file, Tear tear, int split) {
        return new PowerCut(file, tear, split, false, Names.ALL);
    }

    /// What it does to `disk`, in a few sentences.
    public String describe(SimulatedDisk disk) {
        StringBuilder text = new StringBuilder("The power fails.");
        Map<String, Integer> unsynced = disk.unsyncedBytes();
        unsynced.forEach((path, bytes) -> {
            Tear its = path.equals(file) ? tear : others();
            text.append(' ').append(its.describe(Operation.nameOf(path), bytes, split));
        });
        if (names != Names.ALL && !disk.unsyncedFolders().isEmpty()) {
            text.append(" The names that changed in ")
                    .append(String.join(" and ", disk.unsyncedFolders()))
                    .append(" were not synced: ")
                    .append(names == Names.NONE ? "they are as before." : "only the last stays.");
        }
        return text.toString();
    }

    Tear others() {
        return keepsOthers ? Tear.EVERYTHING : Tear.NOTHING;
    }
}
