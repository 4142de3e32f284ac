package proglog.kafka;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.LogThrottle;
import proglog.named.Topics;

/// Keeps a group from having both protocols while a node could not read that. The newcomer then
/// retries, and the members that the group has keep all partitions. Thread-safe.
record MixedFormat(Topics topics, Coordinator coordinator, LogThrottle rejections) {

    private static final Logger logger = LoggerFactory.getLogger(MixedFormat.class);

    MixedFormat(Topics topics, Coordinator coordinator) {
        this(topics, coordinator, LogThrottle.oncePer(Duration.ofMinutes(1), logger::warn));
    }

    /// Makes the cluster use the format if a member's join of the group `name` needs it, which may
    /// block. Returns the check to run under the coordinator's lock before the protocols mix.
    Runnable prepare(String name, boolean isClassic) {
        boolean mixes =
                coordinator.with(led ->
                        led.hasMembers(name) && led.findEpochGroup(name).isPresent() == isClassic);
        if (!mixes) {
            return () -> {
                throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception(); // the group has just changed
            };
        }
        try {
            topics.useMixedGroups(Deadline.after(Limits.PATIENCE));
            return () -> {};
        } catch (StatusRuntimeException failure) {
            String reason =
                    "a consumer waits for its group's members of the other protocol to leave: "
                            + failure.getStatus().getDescription();
            rejections.log(reason);
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception(reason);
        }
    }
}
