package proglog.course.grpc;

import static proglog.v1.LogGrpc.getConsumeMethod;
import static proglog.v1.LogGrpc.getGetOffsetsMethod;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import proglog.course.ListLog;
import proglog.course.grpc.Producers.Sent;
import proglog.course.grpc.WatchedLog.Fate;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;
import proglog.v1.ConsumeRequest;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.GetOffsetsResponse;

/// The moves of chapter 4's scripts: what clients and the log do next. For one thread only.
final class Traffic {

    private static final int MOST_IN_FLIGHT = 200;
    private static final int MOST_NEW_RECORDS = 1_100;

    private final Scene scene;
    private final Draws draws;
    private Sent last = new Sent(Messages.produceRecord("a"));
    private int drawn; // values

    Traffic(Scene scene, Draws draws) {
        this.scene = scene;
        this.draws = draws;
    }

    /// Lets the empty log begin at any offset.
    static Traffic onAnyLog(Scene scene, Draws draws) {
        long first = draws.oneOf(List.of(0L, 0L, Integer.MAX_VALUE - 1L, ListLog.FAR));
        scene.log.beginAt(first);
        scene.step("the log ends at offset " + first);
        return new Traffic(scene, draws);
    }

    /// Plays some of the `moves`, each followed by `rules`. In the end, the log's waits may fail.
    void play(Runnable rules, Move... moves) {
        UnaryOperator<Runnable> judged =
                step ->
                        () -> {
                            step.run();
                            rules.run();
                        };
        draws.steps(
                20,
                Stream.of(moves)
                        .map(move ->
                                new Move(
                                        move.weight(),
                                        move.isPossible(),
                                        judged.apply(move.step())))
                        .toArray(Move[]::new));
        Failure failure = anyFailure();
        if (draws.oneIn(2) && failure.exception() instanceof RuntimeException) {
            scene.consumers.failWaits(failure);
        }
    }

    /// A move of one of the `clients`, while there is any.
    <T> Move ofAny(int weight, List<T> clients, Consumer<T> step) {
        return Move.of(weight, () -> step.accept(draws.oneOf(clients)))
                .when(() -> !clients.isEmpty());
    }

    void produce(int mostValues) {
        scene.producers.call(anyRequest(mostValues));
    }

    private Sent anyRequest(int mostValues) {
        Fate fate =
                new Fate(
                        draws.oneIn(5) ? Optional.of(anyFailure()) : Optional.empty(),
                        draws.oneIn(4));
        last =
                new Sent(
                        draws.oneIn(6)
                                ? last.request()
                                : Messages.anyRequest(draws, () -> drawn++, mostValues),
                        fate);
        return last;
    }

    private Failure anyFailure() {
        return draws.oneOf(Failure.all());
    }

    void fill() {
        List<ByteString> values = Messages.anyValues(draws, () -> drawn++, MOST_NEW_RECORDS);
        if (draws.oneIn(6)) {
            long offset = scene.log.end() + draws.between(0, values.size() - 1);
            Failure failure = anyFailure();
            scene.log.unreadable.put(offset, failure);
            scene.step("a read of offset %s will throw %s".formatted(offset, failure));
        }
        scene.fill(values);
    }

    // In the log, around its end, or at a distance that an int does not see.
    private ConsumeRequest anyConsumeRequest() {
        long end = scene.log.end();
        long offset = draws.around(end, scene.log.first(), end + 3);
        int batchBytes =
                draws.oneIn(4)
                        ? draws.oneOf(List.of(1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE, -1))
                        : draws.oneIn(2) ? draws.between(1, 12) : 0;
        return Messages.consume(draws.oneIn(8) ? offset + (1L << 32) : offset, batchBytes);
    }

    void consume() {
        ConsumeRequest request = anyConsumeRequest();
        long offset =
                draws.oneIn(12) ? draws.oneOf(List.of(-1L, Long.MIN_VALUE)) : request.getOffset();
        // A failure that comes and goes would race with the streams.
        boolean failsOnce =
                scene.log.value(offset).isPresent()
                        && draws.oneIn(4)
                        && !scene.consumers.hasHadAny();
        if (failsOnce) {
            Failure failure = anyFailure();
            scene.step("during the next call, log.read throws " + failure);
            scene.log.unreadable.put(offset, failure);
        }
        consume(request.toBuilder().setOffset(offset).build());
        if (failsOnce) {
            scene.log.unreadable.remove(offset);
        }
    }

    void consume(ConsumeRequest request) {
        long offset = request.getOffset();
        scene.consumers.readOtherwise.add(offset);
        var call = scene.call(getConsumeMethod(), request);
        Optional<ByteString> value = scene.log.value(offset);
        Failure failure = scene.log.unreadable.get(offset);
        if (failure != null) {
            call.expectEnd(failure.code(), Failure.TRANSLATE);
        } else if (value.isEmpty()) {
            call.expectEnd(
                    Status.Code.OUT_OF_RANGE,
                    "Pass all 64 bits of the offset to log.read. When the log has no record there,"
                            + " call onError with that status.");
        } else {
            call.expect(
                            Messages.consumed(offset, value.get()),
                            "Set both the value, which may be empty or no text, and the offset of"
                                    + " the record. Only a stream sends batches.")
                    .expectOk();
        }
    }

    void getOffsets() {
        long reads = scene.log.reads.get();
        var call = scene.call(getGetOffsetsMethod(), GetOffsetsRequest.getDefaultInstance());
        String advice = "first is 0, and next is the end of the log. Ask log.end() each time.";
        GetOffsetsResponse response = call.next(advice);
        scene.require(
                scene.log.reads.get() == reads || scene.consumers.hasHadAny(),
                "GetOffsets has called log.read.",
                advice);
        call.requireSame(
                GetOffsetsResponse.newBuilder().setNext(scene.log.end()).build(), response, advice);
        call.expectOk();
    }

    void sendOnAStream() {
        var streams = scene.producers.streams;
        var stream =
                streams.isEmpty() || draws.oneIn(3) ? scene.producers.open() : draws.oneOf(streams);
        List<Sent> burst = new ArrayList<>();
        for (int i = draws.oneIn(12) ? draws.between(1, MOST_IN_FLIGHT) : 0; i > 0; i--) {
            burst.add(new Sent(Messages.produceRecord("" + burst.size())));
        }
        for (int i = draws.between(0, 4); i > 0; i--) {
            burst.add(anyRequest(MOST_NEW_RECORDS));
        }
        scene.producers.send(stream, burst, draws.oneIn(4));
    }

    void openAConsumer(int responses) {
        scene.consumers.open(anyConsumeRequest(), responses);
    }
}
