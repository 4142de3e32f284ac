package proglog.learn;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A type that had another name when readers got their starters. Immutable.
record RenamedType(int chapter, String before, String now) {

    private static final List<RenamedType> ALL =
            List.of(
                    new RenamedType(3, "LaterFrames", "TornWriteCheck"),
                    new RenamedType(3, "Mapping", "MappedFile"),
                    new RenamedType(3, "OpenedLog", "LogLoader.Loaded"),
                    new RenamedType(3, "Syncs", "WriteState"),
                    new RenamedType(3, "WriteGate", "WriteState"),
                    new RenamedType(4, "Sent", "CallProgressTracer"),
                    new RenamedType(4, "UnderWay", "InFlightAppends"),
                    new RenamedType(7, "Admission", "HandshakeCheck"),
                    new RenamedType(7, "Places", "SeedAddresses"),
                    new RenamedType(7, "HostPort", "proglog.HostPort"),
                    new RenamedType(7, "Presence", "MemberStatus"),
                    new RenamedType(7, "Roster", "MembershipView"),
                    new RenamedType(7, "Sighting", "MemberState"),
                    new RenamedType(8, "Appends", "AppendRouter"),
                    new RenamedType(8, "Proposals", "LeaderAppender"),
                    new RenamedType(8, "DerivedRecords", "RaftLogReader"),
                    new RenamedType(8, "Acknowledged", "proglog.consensus.routing.Acknowledged"),
                    new RenamedType(8, "Forwarding", "proglog.consensus.routing.Forwarding"),
                    new RenamedType(8, "LeaderWatch", "proglog.consensus.routing.LeaderWatch"),
                    new RenamedType(
                            8, "AppliedRecords", "proglog.consensus.records.AppliedRecords"),
                    new RenamedType(
                            8, "SavedPositions", "proglog.consensus.positions.SavedPositions"),
                    new RenamedType(
                            8, "ReplicationSpans", "proglog.consensus.tracing.ReplicationSpans"),
                    new RenamedType(9, "ClusterView", "ClusterMembers"),
                    new RenamedType(9, "Delivery", "BatchQueue"),
                    new RenamedType(9, "Destination", "RoutingRule"),
                    new RenamedType(9, "Parcel", "ProducerBatch"),
                    new RenamedType(9, "Sending", "PendingSend"),
                    new RenamedType(10, "LocalNode", "LocalStatus"),
                    new RenamedType(10, "Reigns", "LeadershipHistory"),
                    new RenamedType(10, "Tail", "RecentRecords"));

    /// The one that was called `before` in `chapter`.
    static Optional<RenamedType> from(int chapter, String before) {
        return ALL.stream()
                .filter(type -> type.chapter == chapter && type.before.equals(before))
                .findFirst();
    }

    /// Today's names by the former ones, without the types that have only moved to another package.
    static Map<String, String> simpleNames(int chapter) {
        return ALL.stream()
                .filter(type -> type.chapter == chapter && !type.now.endsWith("." + type.before))
                .collect(Collectors.toMap(RenamedType::before, RenamedType::now));
    }

    /// The one that the compiler misses, if its message names one.
    static Optional<RenamedType> missedIn(int chapter, String message) {
        List<String> words = Arrays.asList(message.split("\\W+", -1));
        return message.contains("cannot find symbol") || message.contains("does not exist")
                ? ALL.stream()
                        .filter(type -> type.chapter == chapter && words.contains(type.before))
                        .findFirst()
                : Optional.empty();
    }
}
