package proglog.console;

import java.util.List;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;

/// A replica of a partition as the page shows it. Immutable.
///
/// @param note empty for a voter that is in sync
/// @param next its end offset; 0 if that is unknown
record ReplicaView(String node, String note, long next) {

    static List<ReplicaView> of(LogInfo log) {
        return log.getCopiesList().stream().map(ReplicaView::of).toList();
    }

    static ReplicaView of(CopyInfo replica) {
        return new ReplicaView(replica.getNode(), note(replica), replica.getNext());
    }

    private static String note(CopyInfo replica) {
        return switch (replica.getRole()) {
            case ROLE_JOINING -> "joins";
            case ROLE_LEAVING -> "leaves";
            default -> replica.getProblem();
        };
    }
}
