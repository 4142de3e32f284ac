package proglog.topics;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import proglog.Deadline;
import proglog.grpc.LogService;
import proglog.security.Authorizer;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.Permission;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.TimeText;
import proglog.topics.replicas.Calls;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.v1.DescribeHoldRequest;
import proglog.topics.v1.ExpiryGrpc;
import proglog.topics.v1.Hold;
import proglog.topics.v1.Registry;
import proglog.topics.v1.SetHoldRequest;

/// The service `named.v1.Expiry`, which shows and changes the hold of the [AgeClock]. Thread-safe.
final class ExpiryService extends ExpiryGrpc.ExpiryImplBase {

    private static final Duration LONGEST_HOLD = Duration.ofDays(365);

    private final ReplicaContext node;
    private final Authorizer rules;

    ExpiryService(ReplicaContext node, Authorizer rules) {
        this.node = node;
        this.rules = rules;
    }

    @Override
    public void describeHold(DescribeHoldRequest request, StreamObserver<Hold> responses) {
        Calls.respond(
                responses, () -> hold(AgeClock.of(node.editor().current(LogService.deadline()))));
    }

    @Override
    public void setHold(SetHoldRequest request, StreamObserver<Hold> responses) {
        Calls.respond(
                responses,
                () ->
                        CallerPermissions.inCall(rules)
                                .changing(
                                        ExpiryGrpc.getSetHoldMethod(),
                                        Permission.ANY_NAME,
                                        () ->
                                                set(
                                                        Duration.ofMillis(request.getMillis()),
                                                        LogService.deadline())));
    }

    private Hold set(Duration time, Deadline deadline) {
        if (time.isNegative() || time.compareTo(LONGEST_HOLD) > 0) {
            throw new IllegalArgumentException(
                    "a hold lasts %s at most; to keep records longer, raise their retention"
                            .formatted(TimeText.of(LONGEST_HOLD)));
        }
        BalancerService.requirePermission(
                node.editor().current(deadline),
                CallerPermissions.inCall(rules),
                ExpiryGrpc.getSetHoldMethod());
        long now = node.clock().millis();
        return hold(edit(node, clock -> clock.heldFor(time, now), deadline));
    }

    /// Replicates an idempotent `change` of the clock, and returns the result.
    static AgeClock edit(ReplicaContext node, UnaryOperator<AgeClock> change, Deadline deadline) {
        UnaryOperator<Registry> wanted =
                all ->
                        all.toBuilder()
                                .setAgeClock(change.apply(new AgeClock(all.getAgeClock())).state())
                                .build();
        return new AgeClock(node.registry().edit(wanted, deadline).getAgeClock());
    }

    private Hold hold(AgeClock clock) {
        long until = clock.heldUntil(node.clock().millis()).map(Instant::toEpochMilli).orElse(0L);
        return Hold.newBuilder().setUntilMillis(until).build();
    }
}
