package proglog.consensus;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.Batch;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;
import proglog.ProducerSequence;

/// Routes an append to the leader, and retries it while that is safe: if nothing has happened, or
/// if the batch has a sequence by which the leader detects duplicates. Thread-safe.
final class AppendRouter {

    private final Consensus<?> consensus;
    private final LeaderAppender proposals;
    private final Forwarding forwarding;
    private final LeaderWatch watch;
    private final ReplicatedLogConfig config;

    AppendRouter(
            Consensus<?> consensus,
            LeaderAppender proposals,
            Forwarding forwarding,
            LeaderWatch watch,
            ReplicatedLogConfig config) {
        this.consensus = consensus;
        this.proposals = proposals;
        this.forwarding = forwarding;
        this.watch = watch;
        this.config = config;
    }

    /// Appends `batch`. Retries until the caller's deadline `asked`, but no longer than
    /// [ReplicatedLogConfig#patience].
    Acknowledged append(Batch batch, Deadline asked) {
        Deadline deadline = earlier(asked, config.patience());
        Optional<CommitLogException> doubt = Optional.empty();
        while (true) {
            long seen = watch.changes();
            CommitLogException failure;
            try {
                return attempt(batch, deadline);
            } catch (LogUnavailableException nothingHappened) {
                failure = doubt.orElse(nothingHappened);
            } catch (ProducerForgottenException notStoredNow) {
                throw doubt.orElse(notStoredNow); // alone, it would tell the client to send it anew
            } catch (OutcomeUnknownException unknown) {
                ProducerSequence sequence = batch.sequence();
                if (sequence.isNone() || proposals.isForgotten(sequence)) {
                    throw doubt.orElse(unknown);
                }
                failure = unknown;
                doubt = Optional.of(unknown);
            }
            if (!watch.canTryAgain(seen, deadline)) {
                throw failure;
            }
        }
    }

    private Acknowledged attempt(Batch batch, Deadline deadline) {
        long seen = watch.changes();
        Leadership now = consensus.leadership();
        if (now.isSelf()) {
            return deadline.await(proposals.submit(batch));
        }
        // A newly elected node names itself as leader, but must catch up first. So retry.
        ClusterNode leader =
                now.leader()
                        .filter(one -> !one.name().equals(config.self().name()))
                        .orElseThrow(
                                () -> new NotLeaderException(config.self().name(), now.leader()));
        try {
            return forward(leader, now, batch, deadline);
        } catch (LogUnavailableException failure) {
            // Hundreds of logs that retry a dead leader would take the CPU from their elections.
            watch.awaitChangeOr(() -> forwarding.connect(leader), seen, deadline);
            throw failure;
        }
    }

    private Acknowledged forward(
            ClusterNode leader, Leadership now, Batch batch, Deadline deadline) {
        if (batch.sequence().isNone()) {
            return forwarding.append(leader, batch, deadline);
        }
        // A hung leader never responds, and a slow leader must not get the batch repeatedly. So the
        // call ends when a new leader is elected, and not after a timeout.
        CompletableFuture<Leadership> successor = new CompletableFuture<>();
        try (var _ =
                consensus.listen(next -> {
                    if (next.term() > now.term() && next.leader().isPresent()) {
                        successor.complete(next);
                    }
                })) {
            return forwarding.appendUntil(successor, leader, batch, deadline);
        }
    }

    private static Deadline earlier(Deadline asked, Duration patience) {
        return asked.atMost(patience);
    }
}
