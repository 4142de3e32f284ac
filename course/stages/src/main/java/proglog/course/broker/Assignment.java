package proglog.course.broker;

import java.util.List;

/// The partitions that a member owns in one generation of its group. Immutable.
///
/// @param partitions the names of their logs
public record Assignment(String group, long generation, List<String> partitions) {

    public Assignment {
        partitions = List.copyOf(partitions);
    }
}
