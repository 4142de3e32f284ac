package proglog.course.http;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.course.Checks;
import proglog.course.Log;
import proglog.course.Steps;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;
import proglog.course.seeds.Seeds;

/// Stage 1a: one thread appends and reads.
@Checks
public abstract class ListChecks {

    /// A new, empty log.
    protected abstract Log newLog();

    @Test
    void readsWhatWasAppended() {
        ListModel log = new ListModel(new Steps(), "log", newLog());
        log.end();
        log.append(Values.of("a"), false);
        log.append(Values.of("b", "", "a"), false);
        log.verifyAll();
    }

    @Test
    void keepsItsRecordsWhateverItsCallersDo() {
        play(this::newLog, 60);
    }

    /// Lets a caller use one or more of the new `logs`, for so many seeds.
    static void play(Supplier<Log> logs, int seeds) {
        Seeds.of(seeds)
                .check(draws -> {
                    Steps steps = new Steps();
                    List<ListModel> all = new ArrayList<>();
                    Runnable create =
                            () ->
                                    all.add(
                                            new ListModel(
                                                    steps, "log" + (all.size() + 1), logs.get()));
                    create.run();
                    draws.steps(
                            30,
                            Move.of(6, () -> append(draws.oneOf(all), draws)),
                            Move.of(8, () -> read(draws.oneOf(all), draws)),
                            Move.of(2, () -> draws.oneOf(all).end()),
                            Move.of(1, create).when(() -> all.size() < 2));
                    all.forEach(ListModel::verifyAll);
                });
        ListModel log = new ListModel(new Steps(), "log", logs.get());
        log.append(List.of(Draws.of(1).bytes(1_100_000)), true);
        log.read(0, true);
        log.verifyAll();
    }

    private static void read(ListModel log, Draws draws) {
        long offset = Values.offset(draws, 0, log.size());
        draws.steps(2, () -> log.read(offset, draws.oneIn(2)));
    }

    private static void append(ListModel log, Draws draws) {
        log.append(batch(draws, log.size()), draws.oneIn(2));
    }

    private static List<byte[]> batch(Draws draws, long first) {
        if (draws.oneIn(20)) { // the same array in each place
            return Collections.nCopies(draws.between(2, 2_100), draws.bytes(2));
        }
        return LongStream.range(first, first + draws.between(1, 5))
                .mapToObj(offset -> Values.drawn(draws, offset))
                .toList();
    }
}
