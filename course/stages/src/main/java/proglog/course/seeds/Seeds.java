package proglog.course.seeds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import proglog.Deadline;
import proglog.course.StallWatch;
import proglog.course.Story;

/// Plays a script once for each of the seeds from 1 on, and throws the shortest story of the first
/// run that fails. `-Dproglog.course.seeds=10` plays ten times as many seeds. Immutable.
///
/// @param tries how many runs the search for the shortest story may take
public record Seeds(int count, int tries) {

    private static final int TRIES = 600;
    // Only an answer that is very slow meets this bound, and may then get a longer story.
    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(10);
    private static final Pattern PARTICULARS =
            Pattern.compile(
                    "`[^`]*`|\"[^\"]*\"|\\[[^\\]]*]"
                            + "|(-?\\d[\\d,.]*( (ns|ms|s|minutes?|hours?|days?)\\b)? ?)");

    /// One run, on a new instance of the reader's code.
    public interface Script {
        /// Throws a [Story] if a rule is broken. Any other failure ends the check as it is.
        void play(Draws draws) throws Exception;
    }

    private record Failure(Tape tape, Story story) {

        // The first sentence names the rule, apart from its numbers, times and quoted values.
        String rule() {
            String first = String.valueOf(story.getMessage()).lines().findFirst().orElse("");
            return PARTICULARS.matcher(first).replaceAll("");
        }
    }

    public static Seeds of(int count) {
        return new Seeds(count, TRIES);
    }

    /// For a script whose runs take long, because they use real sockets or real time.
    public Seeds shrinkingAtMost(int runs) {
        return new Seeds(count, runs);
    }

    /// How many times its usual number of seeds a check plays.
    public static int times() {
        return Integer.getInteger("proglog.course.seeds", 1);
    }

    public void check(Script script) {
        int last = count * times();
        for (int seed = 1; seed <= last; seed++) {
            Optional<Failure> failure = shrunk(seed, script);
            if (failure.isPresent()) {
                throw failure.get().story();
            }
        }
    }

    /// The choices of the run whose story [#check] tells for this seed, to play that run again.
    public Draws shortest(int seed, Script script) {
        return shrunk(seed, script)
                .map(failure -> Draws.from(failure.tape()))
                .orElseGet(() -> Draws.of(seed));
    }

    private Optional<Failure> shrunk(int seed, Script script) {
        Deadline deadline = Deadline.after(LONGEST_SEARCH);
        return play(script, Draws.of(seed))
                .map(first -> first.story().isStall() ? first : shrunk(first, script, deadline));
    }

    private Failure shrunk(Failure first, Script script, Deadline deadline) {
        List<Failure> failures = new ArrayList<>(List.of(first));
        AtomicInteger left = new AtomicInteger(tries);
        Tape best =
                new Shrinker(
                                first.tape(),
                                tape -> {
                                    Optional<Failure> failure =
                                            play(script, Draws.from(tape))
                                                    .filter(one -> one.rule().equals(first.rule()));
                                    failure.ifPresent(failures::add);
                                    return failure.map(Failure::tape);
                                },
                                () -> left.getAndDecrement() > 0 && !deadline.hasPassed())
                        .shrunk();
        return failures.stream().filter(one -> one.tape().equals(best)).findFirst().orElseThrow();
    }

    private static Optional<Failure> play(Script script, Draws draws) {
        StallWatch.progress();
        try {
            script.play(draws);
            return Optional.empty();
        } catch (Story story) {
            return Optional.of(new Failure(draws.tape(), story));
        } catch (RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the check was interrupted", e);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
