package proglog.consensus.rejoin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.consensus.Consensus;
import proglog.consensus.rejoin.RejoinCall.RejoinStatus;
import proglog.discovery.Member;

/// Lets nodes with empty disks rejoin: the leader removes such a node from the voters, so that no
/// majority counts on what its former disk promised. Thread-safe.
final class RejoinService implements BindableService {

    private static final Logger logger = LoggerFactory.getLogger(RejoinService.class);
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FENCE_TIMEOUT = Duration.ofSeconds(2);

    private final String self;
    private final Consensus<?> consensus;
    private final Fence fence;
    private final Supplier<? extends Collection<Member>> members;

    /// @param members the members known now; while there are none, no node may rejoin
    RejoinService(
            String self,
            Consensus<?> consensus,
            Fence fence,
            Supplier<? extends Collection<Member>> members) {
        this.self = self;
        this.consensus = consensus;
        this.fence = fence;
        this.members = members;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(RejoinCall.SERVICE)
                .addMethod(
                        RejoinCall.ASK.method(),
                        ServerCalls.asyncUnaryCall((request, response) ->
                                respond(() -> status(request).name(), response)))
                .addMethod(
                        RejoinCall.TAKES_PART.method(),
                        ServerCalls.asyncUnaryCall((_, response) ->
                                respond(() -> String.valueOf(takesPart()), response)))
                .build();
    }

    private boolean takesPart() throws InterruptedException {
        return fence.awaitLifted(FENCE_TIMEOUT) && consensus.obstacle().isEmpty();
    }

    private interface Answer {

        String get() throws InterruptedException;
    }

    private static void respond(Answer answer, StreamObserver<String> response) {
        Thread.ofVirtual()
                .name("rejoin-service")
                .start(() -> {
                    try {
                        response.onNext(answer.get());
                        response.onCompleted();
                    } catch (InterruptedException | RuntimeException failure) {
                        response.onError(
                                Status.UNAVAILABLE.withCause(failure).asRuntimeException());
                    }
                });
    }

    /// Answers a node that asks to rejoin; `request` is its name and Raft address.
    RejoinStatus status(String request) throws InterruptedException {
        if (!fence.isLifted()) {
            return RejoinStatus.NO_CLUSTER;
        }
        String[] words = request.split(" ", 2);
        return words.length == 2
                        && !words[0].equals(self)
                        && consensus.leadership().isSelf()
                        && isMember(words[0], words[1])
                        && removeVote(words[0])
                ? RejoinStatus.ADMITTED
                : RejoinStatus.NOT_NOW;
    }

    // Another process may use the same name: membership has decided which one owns it.
    private boolean isMember(String name, String raftAddress) {
        return members.get().stream()
                .filter(member -> member.name().equals(name))
                .anyMatch(member -> raftAddress.equals(member.tags().get(Member.RAFT)));
    }

    // The barrier comes first: a deposed leader may not know of a vote. The removal is submitted
    // even if the node has no vote here, for it fails while another change of voters is pending.
    private boolean removeVote(String name) throws InterruptedException {
        Deadline deadline = Deadline.after(REMOVAL_TIMEOUT);
        boolean hadVote = consensus.nodes().stream().anyMatch(voter -> voter.name().equals(name));
        try {
            await(consensus.barrier(), deadline);
            await(consensus.removeVoter(name), deadline);
        } catch (ExecutionException failure) {
            BackgroundFailures.report("rejoin-service", failure);
            return false;
        } catch (TimeoutException failure) {
            logger.debug("{} cannot rejoin now: {}", name, failure.toString());
            return false;
        }
        if (hadVote) {
            logger.info("removed {} from the voters, because it has an empty disk", name);
        }
        return true;
    }

    private static void await(CompletableFuture<Void> step, Deadline deadline)
            throws InterruptedException, ExecutionException, TimeoutException {
        var _ = step.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
    }
}
