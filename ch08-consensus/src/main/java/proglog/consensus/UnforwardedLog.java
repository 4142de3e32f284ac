package proglog.consensus;

import java.time.Instant;
import java.util.Optional;
import proglog.Appender;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;

/// The log that this node offers to other nodes. It appends only if this node leads, so no append
/// is forwarded twice. Thread-safe.
public final class UnforwardedLog implements CommitLog {

    private volatile Optional<LeaderAppender> proposals = Optional.empty(); // set once, by attach
    private volatile Optional<Consensus<?>> pipelined = Optional.empty(); // the same
    private final AppliedRecords records;
    private final ReplicatedLogConfig config;

    public UnforwardedLog(AppliedRecords records, ReplicatedLogConfig config) {
        this.records = records;
        this.config = config;
    }

    /// Accepts appends from now on.
    ///
    /// @param ordered the consensus, if it keeps the order of proposals
    public void attach(LeaderAppender proposals, Optional<Consensus<?>> ordered) {
        pipelined = ordered;
        this.proposals = Optional.of(proposals);
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        AppendLimits.requireFits(batch, config.maxValueBytes());
        AppendLimits.requireTime(deadline);
        Acknowledged done = propose(batch, deadline);
        Acknowledgement.note(done);
        return done.offsets();
    }

    private Acknowledged propose(Batch batch, Deadline deadline) {
        return deadline.await(leader().submit(batch));
    }

    private LeaderAppender leader() {
        return proposals.orElseThrow(() -> new LogUnavailableException("the log is starting"));
    }

    @Override
    public Appender appender() {
        return pipelined
                .<Appender>map(consensus ->
                        new PipelinedAppender(consensus, leader(), this::propose, config))
                .orElseGet(CommitLog.super::appender);
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        records.mark().await(consistency, deadline);
        return records.read(offset);
    }

    @Override
    public OffsetRange offsets() {
        return records.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        return records.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        return records.follow(offset);
    }

    @Override
    public void close() {}
}
