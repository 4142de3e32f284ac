package proglog.kafka.faults;

import static java.util.stream.Collectors.joining;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import proglog.text.VisibleText;

/// Which faults a node draws by itself, as the value of `proglog.faults` or `--faults` says:
/// `redelivery,rebalance,seed=4711,spare=checker`. Immutable.
///
/// @param spared the beginnings of the client ids and groups that no drawn fault touches
public record DrawPlan(Set<DrawnFault> kinds, long seed, List<String> spared) {

    private static final String SEED = "seed=";
    private static final String SPARE = "spare=";

    /// A new seed that is short enough to type.
    public static long anySeed() {
        return ThreadLocalRandom.current().nextLong(1_000_000);
    }

    /// The plan that `text` gives; empty if that says `false` or `none`.
    ///
    /// @param anySeed for a text without one
    public static Optional<DrawPlan> parse(String text, long anySeed) {
        if (text.strip().matches("(?i)false|none")) {
            return Optional.empty();
        }
        Set<DrawnFault> kinds = EnumSet.noneOf(DrawnFault.class);
        Set<String> spared = new TreeSet<>();
        long seed = anySeed;
        for (String word : text.strip().split("\\s*,\\s*", -1)) {
            if (word.matches(SEED + "\\d{1,18}")) {
                seed = Long.parseLong(word.substring(SEED.length()));
            } else if (word.matches(SPARE + ".+")) {
                spared.add(word.substring(SPARE.length()));
            } else if (word.matches("(?i)all|true") || text.isBlank()) {
                kinds.addAll(EnumSet.allOf(DrawnFault.class));
            } else {
                kinds.add(kind(word));
            }
        }
        return Optional.of(
                new DrawPlan(
                        kinds.isEmpty() ? EnumSet.allOf(DrawnFault.class) : kinds,
                        seed,
                        List.copyOf(spared)));
    }

    private static DrawnFault kind(String word) {
        return Stream.of(DrawnFault.values())
                .filter(kind -> kind.word().equals(word.toLowerCase(Locale.ROOT)))
                .findAny()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the faults have no word '%s'; write all, or some of %s, and add seed=<number> or spare=<client id or group> after a comma"
                                        .formatted(
                                                VisibleText.brief(word),
                                                words(Stream.of(DrawnFault.values())))));
    }

    private static String words(Stream<DrawnFault> kinds) {
        return kinds.sorted().map(DrawnFault::word).collect(joining(","));
    }

    boolean spares(String name) {
        return spared.stream().anyMatch(name::startsWith);
    }

    /// The text that repeats this plan.
    public String text() {
        return (kinds.size() == DrawnFault.values().length ? "all" : words(kinds.stream()))
                + spared.stream().map(name -> "," + SPARE + name).collect(joining())
                + ","
                + SEED
                + seed;
    }
}
