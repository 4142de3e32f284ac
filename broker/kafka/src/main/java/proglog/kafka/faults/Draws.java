package proglog.kafka.faults;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.Deadline;
import proglog.kafka.faults.Occasion.Option;
import proglog.kafka.faults.Occasion.Progress;
import proglog.kafka.faults.Occasion.Step;
import proglog.kafka.protocol.Request;
import proglog.text.VisibleText;

/// Draws the faults of a [DrawPlan]. Thread-safe.
///
/// The first write to each topic and the first commit of each group are always struck, because most
/// tests have no second one. The n-th step is struck with a chance of 1 in 2n, so a long test gets
/// a few faults, and ends in time. The step after a fault is never struck: it is the retry.
///
/// The numbers depend only on the seed, the test and the kind of step. So a test gets the same
/// faults when it runs alone, and also if the names of its topics are random.
final class Draws {

    private static final Duration POLL_PERIOD = Duration.ofMillis(10);
    private static final int RAREST = 500; // so that a node that runs for hours still strikes

    private final DrawPlan plan;
    private final Function<Request, List<Occasion>> occasions;
    private final Consumer<Strike> report;
    private final Map<Key, Steps> counted = Occasions.remembered(); // guarded by this
    private final Map<DrawnFault, Long> hits = new EnumMap<>(DrawnFault.class); // the same
    private final Map<String, Redelivery> redeliveries = Occasions.remembered(); // by group
    private String test = ""; // guarded by this
    private boolean isPaused; // the same

    /// The records of a rejected commit, which the client on `channel` is to process again.
    private record Redelivery(Progress progress, Channel channel) {

        boolean isUnderWay() {
            return channel.isOpen() && !progress.isCommitted().getAsBoolean();
        }
    }

    private record Key(Step step, String subject) {}

    /// The steps of one subject so far.
    private static final class Steps {

        private final SplittableRandom random;
        private long count;
        private boolean wasStruck;

        Steps(long seed) {
            random = new SplittableRandom(seed);
        }

        Optional<Option> next(Step step, List<Option> options) {
            count++;
            boolean isDue = random.nextLong(Math.min(2 * count, RAREST)) == 0;
            int pick = random.nextInt(Integer.MAX_VALUE) % options.size();
            boolean isFirst = count == 1 && step.isStruckAtOnce();
            wasStruck = isFirst || (isDue && !wasStruck);
            return wasStruck ? Optional.of(options.get(isFirst ? 0 : pick)) : Optional.empty();
        }
    }

    Draws(DrawPlan plan, Function<Request, List<Occasion>> occasions, Consumer<Strike> report) {
        this.plan = plan;
        this.occasions = occasions;
        this.report = report;
    }

    synchronized void begin(String name) {
        test = name;
        counted.clear();
        isPaused = false;
    }

    /// Draws nothing until the next [#begin], and waits for the records of the rejected commits to
    /// be committed. Returns the groups that have committed theirs only now.
    List<String> settle(Deadline deadline) {
        synchronized (this) {
            isPaused = true;
        }
        List<Redelivery> late =
                redeliveries.values().stream().filter(Redelivery::isUnderWay).toList();
        redeliveries.clear();
        var _ = deadline.poll(POLL_PERIOD, () -> late.stream().noneMatch(Redelivery::isUnderWay));
        return late.stream()
                .map(Redelivery::progress)
                .filter(one -> one.isCommitted().getAsBoolean())
                .map(one -> VisibleText.brief(one.group()))
                .sorted()
                .toList();
    }

    /// The fault for `request`, if one is drawn.
    Optional<FaultRule> strike(Request request, Channel channel) {
        List<Occasion> all = occasions.apply(request);
        if (plan.spares(request.header().clientId())) {
            return Optional.empty();
        }
        Optional<Option> drawn = draw(all);
        drawn.map(Option::strike).ifPresent(report);
        drawn.flatMap(Option::rejected)
                .ifPresent(commit ->
                        redeliveries.put(commit.group(), new Redelivery(commit, channel)));
        return drawn.map(option ->
                new FaultRule(Choice.of(request.api()), OptionalInt.of(1), option.effect()));
    }

    // A request can have a step of several topics. One fault then strikes them all.
    synchronized Optional<Option> draw(List<Occasion> ofRequest) {
        List<Option> due = ofRequest.stream().flatMap(one -> count(one).stream()).toList();
        due.stream().limit(1).forEach(option -> hits.merge(option.kind(), 1L, Long::sum));
        return due.stream().findFirst();
    }

    private Optional<Option> count(Occasion occasion) {
        Step step = occasion.step();
        List<Option> options =
                occasion.options().stream()
                        .filter(one -> plan.kinds().contains(one.kind()))
                        .toList();
        boolean isOfGroup = step == Step.COMMIT || step == Step.HEARTBEAT;
        if (isPaused || options.isEmpty() || (isOfGroup && plan.spares(occasion.subject()))) {
            return Optional.empty();
        }
        return counted.computeIfAbsent(
                        new Key(step, occasion.subject()),
                        _ ->
                                new Steps(
                                        plan.seed()
                                                + ((long) Objects.hash(test, step.name()) << 32)))
                .next(step, options);
    }

    synchronized List<LiveFault> live() {
        return plan.kinds().stream()
                .sorted()
                .map(kind ->
                        new LiveFault(
                                kind.word(),
                                "%s, at random with seed=%s".formatted(kind.requests, plan.seed()),
                                "",
                                kind.action,
                                hits.getOrDefault(kind, 0L),
                                0))
                .toList();
    }
}
