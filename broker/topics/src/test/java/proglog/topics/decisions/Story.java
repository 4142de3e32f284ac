package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// What has happened in a run, in words. A run first tells nothing. If it fails, it is repeated
/// with a story of the faults, the nodes, and the partition that the failure is about.
final class Story {

    /// The subject of lines that are about no single partition.
    static final long CLUSTER = 0;

    private static final int LAST_LINES = 120;

    private record Line(long subject, String text) {}

    private final Timeline time;
    private final Optional<Long> subject;
    private final List<Line> lines = new ArrayList<>();

    /// @param subject the id of a partition; empty for no story at all
    Story(Timeline time, Optional<Long> subject) {
        this.time = time;
        this.subject = subject;
    }

    void tell(long about, Supplier<String> text) {
        if (subject.isPresent() && (about == CLUSTER || about == subject.get())) {
            double seconds = (double) time.now() / SECOND;

            lines.add(
                    new Line(about, String.format(Locale.ROOT, "%9.3f  %s", seconds, text.get())));
        }
    }

    /// For a line about the nodes that matters only shortly before the end.
    void tellBriefly(Supplier<String> text) {
        subject.ifPresent(about -> tell(about, text));
    }

    /// All lines about the cluster, and the last ones about the partition.
    String text() {
        long skipped = lines.stream().filter(line -> line.subject != CLUSTER).count() - LAST_LINES;
        StringBuilder text = new StringBuilder();
        if (skipped > 0) {
            text.append("(without the first %s lines about the partition)\n".formatted(skipped));
        }
        for (Line line : lines) {
            if (line.subject == CLUSTER || skipped-- <= 0) {
                text.append(line.text).append('\n');
            }
        }
        return text.toString();
    }

    static String of(PartitionEntry partition) {
        return partition.getReplicasList().stream()
                .map(Story::of)
                .collect(Collectors.joining(", ", partition.getName() + " [", "]"));
    }

    private static String of(ReplicaEntry replica) {
        return "%s %s%s ticket %s"
                .formatted(
                        replica.getNode(),
                        replica.getPhase().name().replace("PHASE_", "").toLowerCase(Locale.ROOT),
                        replica.getIsLeaving() ? " leaving" : "",
                        replica.getTicket());
    }

    static String of(Step.Work work) {
        return switch (work) {
            case Step.OnFiles files -> "OnFiles " + files.change();
            case Step.StoreClaim store -> "StoreClaim " + store.claim().getTicket();
            case Step.Open open -> "Open as " + of(open.replica());
            case Step.Seed _ -> "Seed";
            case Step.Barrier _ -> "Barrier";
            case Step.ChangeVoters voters ->
                    switch (voters.change()) {
                        case VoterStep.Admit admit -> "Admit " + admit.node().name();
                        case VoterStep.Add add -> "Add " + add.node().name();
                        case VoterStep.Remove remove -> "Remove " + remove.node();
                    };
            default -> work.toString();
        };
    }
}
