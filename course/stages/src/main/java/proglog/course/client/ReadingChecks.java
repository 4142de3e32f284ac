package proglog.course.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.OffsetOutOfRangeException;
import proglog.course.client.ScriptedServer.State;
import proglog.grpc.Failures;
import proglog.v1.ConsumeRequest;

/// Stage fresh-reads: no server denies a record that the cluster has acknowledged.
public abstract class ReadingChecks extends ServerChecks {

    /// The reader's server.
    protected abstract Wiring server();

    @Test
    void aLaggingFollowerFindsAnAcknowledgedRecord() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        cluster.server("b").become(State.LAGGING, "falls behind");
        new DirectCalls(cluster).produce("a", 0, 0, "one");

        requireRecord(
                cluster,
                "The record at offset 0 is acknowledged. If it is not here yet, wait for"
                        + " raft.barrier() and look again.");
    }

    @Test
    void aRecordThatIsHereCostsNoBarrier() throws IOException {
        for (String leader : List.of("a", "b")) {
            ScriptedCluster cluster = cluster(server(), leader);
            new DirectCalls(cluster).produce(leader, 0, 0, "one");
            requireRecord(cluster, "`b` has offset 0. Pass the call on to super.consume.");
        }
    }

    @Test
    void aFollowerThatHasCaughtUpMayLagAgain() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        requireEnd(cluster, 0, 0);
        cluster.server("b").become(State.LAGGING, "falls behind");
        new DirectCalls(cluster).produce("a", 0, 0, "one");

        requireRecord(
                cluster,
                "Offset 0 is acknowledged, and `b` denies it. A barrier covers only what was"
                        + " acknowledged before it began, so this read needs a new one.");
    }

    @Test
    void aReplacedLeaderDeniesNothing() throws IOException {
        ScriptedCluster cluster = cluster(server(), "b");
        cluster.server("b").become(State.CUT_OFF, "is cut off, and still believes that it leads");
        cluster.elect("a");
        new DirectCalls(cluster).produce("a", 0, 0, "one");

        for (int read = 0; read < 2; read++) {
            Status.Code found =
                    failureOfRead(cluster, 0)
                            .map(failure -> failure.getStatus().getCode())
                            .orElse(Status.Code.OK);
            cluster.require(
                    found == Status.Code.UNAVAILABLE,
                    "`a` has acknowledged offset 0. A read of it on `b` should fail with"
                            + " UNAVAILABLE, but ends with "
                            + found
                            + ".",
                    "A leader needs the barrier too, because it may have been replaced without"
                            + " knowing.");
        }
    }

    @Test
    void aReadPastTheEndTellsTheEnd() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        cluster.server("b").become(State.LAGGING, "falls behind");
        new DirectCalls(cluster).produce("a", 0, 0, "one", "two");

        requireEnd(cluster, 1L << 32, 2);
        requireEnd(cluster, 2, 2);
    }

    @Test
    void aReadPastTheEndOfALongLogTellsTheEnd() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        long end = cluster.lengthen();
        requireEnd(cluster, end, end);
        cluster.require(
                failureOfRead(cluster, end - 1).isEmpty(),
                "A read of the last record fails.",
                "Offsets and the end of the log are longs.");
    }

    private static void requireEnd(ScriptedCluster cluster, long offset, long end) {
        Optional<RuntimeException> failure =
                cluster.withinRounds(
                                "b",
                                1,
                                "After one barrier, this server has all that it needs.",
                                () -> failureOfRead(cluster, offset))
                        .map(Failures::of);

        cluster.require(
                failure.orElse(null) instanceof OffsetOutOfRangeException outside
                        && outside.range().next() == end,
                "A read of offset %s should tell Proglog's client that the log ends at %s. It gets: "
                                .formatted(offset, end)
                        + failure.map(String::valueOf).orElse("a record"),
                "Respond with OutOfRange.of(offset, log.end()), and take the end after the"
                        + " barrier.");
    }

    @Test
    void aServerWithoutAMajorityReadsWhatItHasAndDeniesNothing() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        new DirectCalls(cluster).produce("a", 0, 0, "one");
        cluster.server("b").become(State.CUT_OFF, "is cut off from the other servers");
        new DirectCalls(cluster).produce("a", 0, 0, "two");

        requireRecord(cluster, "`b` has offset 0. A record that is here needs no barrier.");
        cluster.require(
                failureOfRead(cluster, 1)
                        .filter(failure -> failure.getStatus().getCode() == Status.Code.UNAVAILABLE)
                        .isPresent(),
                "A read of offset 1 on `b` should fail with UNAVAILABLE.",
                "The barrier has failed, so `b` cannot know whether that record exists.");
    }

    private static void requireRecord(ScriptedCluster cluster, String advice) {
        var request = ConsumeRequest.newBuilder().setOffset(0).build();
        int barriers = cluster.server("b").records().isEmpty() ? 1 : 0;
        var response =
                cluster.withinRounds(
                        "b",
                        barriers,
                        "A record that is here needs no barrier, and a missing one needs one.",
                        () ->
                                new DirectCalls(cluster)
                                        .call("b", advice, to -> to.consume(request)));
        String found = response.getRecord().getValue().toStringUtf8();
        cluster.require(found.equals("one"), "`b` reads '%s', not 'one'.".formatted(found), advice);
    }

    private static Optional<StatusRuntimeException> failureOfRead(
            ScriptedCluster cluster, long offset) {
        var request = ConsumeRequest.newBuilder().setOffset(offset).build();
        try {
            new DirectCalls(cluster).attempt("b", to -> to.consume(request));
            return Optional.empty();
        } catch (StatusRuntimeException failure) {
            return Optional.of(failure);
        }
    }
}
