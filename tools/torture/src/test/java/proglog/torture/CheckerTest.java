package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The checker finds each kind of violation, and none in a correct run.
final class CheckerTest {

    private static final Operation.Outcome UNKNOWN = new Operation.Outcome.Unknown();
    private static final Operation.Outcome REFUSED = new Operation.Outcome.Rejected();

    private final SampleRun run = new SampleRun();

    @Test
    void findsNothingInASoundRun() {
        run.append(1, 3, 2, UNKNOWN);
        run.append(2, 3, 1, REFUSED);
        run.read(8, Operation.Answer.FOUND);
        run.read(9, Operation.Answer.MISSING);
        run.read(8, Operation.Answer.NONE);

        assertThat(run.brokenPromises()).isEmpty();
    }

    @Test
    void findsNothingWhenAnUnknownAppendHappenedOnce() {
        run.append(3, 0, 2, UNKNOWN);
        add(new ValueId(3, 0, 0));
        add(new ValueId(3, 0, 1));

        assertThat(run.brokenPromises()).isEmpty();
    }

    @Test
    void seesALostRecord() {
        run.log.removeLast();
        run.lengths.replaceAll((_, _) -> (long) run.log.size());
        run.seen = run.log.size();

        assertThat(run.brokenPromises()).containsExactly("no acknowledged record is lost");
    }

    @Test
    void seesTwoRecordsThatChangedPlaces() {
        Collections.swap(run.log, 2, 5);
        run.log.set(2, at(run.log.get(2), 2));
        run.log.set(5, at(run.log.get(5), 5));

        assertThat(run.brokenPromises()).containsExactly("no acknowledged record is lost");
    }

    @Test
    void findsAnUnsentValue() {
        add(new ValueId(9, 0, 0));
        assertThat(run.brokenPromises()).containsExactly("no record that no client sent");
    }

    @Test
    void seesAValueBeyondItsBatch() {
        add(new ValueId(2, 0, 1));
        assertThat(run.brokenPromises()).contains("no record that no client sent");
    }

    @Test
    void seesAValueThatIsNotLikeAnyValue() {
        run.log.add(new FinalLog.Entry(Optional.empty(), Instant.ofEpochSecond(99)));
        run.lengths.replaceAll((_, length) -> length + 1);

        assertThat(run.brokenPromises()).containsExactly("no record that no client sent");
    }

    @Test
    void seesAnAppendThatHappenedTwice() {
        add(new ValueId(2, 2, 0));
        assertThat(run.brokenPromises()).containsExactly("no append is stored twice");
    }

    @Test
    void seesHalfABatch() {
        run.append(1, 3, 2, UNKNOWN);
        add(new ValueId(1, 3, 0));

        assertThat(run.brokenPromises()).containsExactly("a batch is stored whole or not at all");
    }

    @Test
    void seesThatARefusedAppendHappened() {
        run.append(2, 3, 1, REFUSED);
        add(new ValueId(2, 3, 0));

        assertThat(run.brokenPromises()).containsExactly("a rejected append is not stored");
    }

    @Test
    void seesAStaleRead() {
        run.read(8, Operation.Answer.MISSING);

        assertThat(run.brokenPromises()).containsExactly("no linearizable read is stale");
    }

    @Test
    void seesALaterAppendAtAnEarlierOffset() {
        Operation.Append first = run.appends.getFirst();
        run.appends.set(0, new Operation.Append(1, 0, 2, true, 1, 1_000, 1_010, first.outcome()));

        assertThat(run.brokenPromises())
                .containsExactly(
                        "an append that starts after another was acknowledged comes later");
    }

    @Test
    void seesTwoLeadersOfOneTerm() {
        Operation.Append last = run.appends.getLast();
        run.appends.set(
                run.appends.size() - 1,
                new Operation.Append(
                        2,
                        2,
                        1,
                        true,
                        1,
                        last.start(),
                        last.end(),
                        new Operation.Outcome.Acknowledged(
                                8, Optional.of(new Operation.TermLeader(1, "n7")))));

        assertThat(run.brokenPromises()).containsExactly("at most one leader per term");
    }

    @Test
    void seesANodeThatStaysBehind() {
        run.lengths.put("n2", 8L);

        assertThat(run.brokenPromises()).containsExactly("every node has the whole log");
    }

    @Test
    void seesThatARecordThatWasReadIsGone() {
        run.seen++;

        assertThat(run.brokenPromises()).containsExactly("a record that was read stays");
    }

    @Test
    void seesATimeThatGoesBack() {
        run.log.set(4, at(run.log.get(4), 99));

        assertThat(run.brokenPromises()).containsExactly("append times never go back");
    }

    @Test
    void seesThatNodesDiffer() {
        run.differences.add("n2 has at 3 something else than was read there before");

        assertThat(run.brokenPromises())
                .containsExactly("all nodes have the same record at the same offset");
    }

    private void add(ValueId id) {
        run.log.add(run.entry(id));
        run.lengths.replaceAll((_, length) -> length + 1);
    }

    private static FinalLog.Entry at(FinalLog.Entry entry, int second) {
        return new FinalLog.Entry(entry.id(), Instant.ofEpochSecond(second));
    }
}
