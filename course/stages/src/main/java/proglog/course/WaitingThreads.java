package proglog.course;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says which threads are in the reader's code, and what they wait for. It reads a thread dump,
/// since only that has the virtual threads too. Holds no state.
public final class WaitingThreads {

    private static final int MOST_PLACES = 5;
    private static final Pattern FRAME =
            Pattern.compile("at (?:\\S*/)?([\\w.]+?)\\.(\\w+)(?:\\$\\S+)?\\.([^.(]+)\\((.*)\\)");
    private static final Pattern MONITOR = Pattern.compile("- waiting to lock (<.*>)");

    private WaitingThreads() {}

    public static List<String> ofTheReader() {
        return inClasses("mylog.");
    }

    /// A sentence for each place at which threads stand in a class whose name begins like this.
    static List<String> inClasses(String prefix) {
        List<Stack> stacks = dump().flatMap(text -> Stack.of(text, prefix).stream()).toList();
        return stacks.stream()
                .collect(
                        Collectors.groupingBy(
                                stack -> stack.doing(stacks), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .limit(MOST_PLACES)
                .map(some ->
                        "In the end, %s %s."
                                .formatted(
                                        some.getValue() == 1
                                                ? "a thread"
                                                : "each of %s threads".formatted(some.getValue()),
                                        some.getKey()))
                .toList();
    }

    private static Stream<String> dump() {
        try {
            Path directory = Files.createTempDirectory("threads");
            Path file = directory.resolve("dump.txt").toAbsolutePath();
            try {
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .dumpThreads(
                                file.toString(),
                                HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
                return Stream.of(Files.readString(file).split("\\R\\R"));
            } finally {
                Files.deleteIfExists(file);
                Files.delete(directory);
            }
        } catch (IOException _) {
            return Stream.empty(); // the story is still worth telling
        }
    }

    /// One thread of a dump.
    ///
    /// @param place the innermost line of the reader's code
    /// @param callee what that line has called
    private record Stack(String text, String place, Optional<String> callee) {

        static Optional<Stack> of(String text, String prefix) {
            Optional<String> callee = Optional.empty();
            for (MatchResult frame : FRAME.matcher(text).results().toList()) {
                if ((frame.group(1) + "." + frame.group(2)).startsWith(prefix)) {
                    return Optional.of(new Stack(text, frame.group(4), callee));
                }
                callee = Optional.of(frame.group(2) + "." + frame.group(3));
            }
            return Optional.empty();
        }

        String doing(List<Stack> all) {
            Optional<MatchResult> monitor = MONITOR.matcher(text).results().findFirst();
            if (monitor.isPresent()) {
                return "waits at %s for a lock%s"
                        .formatted(place, holder(monitor.get().group(1), all));
            }
            boolean runs = text.lines().findFirst().orElse("").contains(" RUNNABLE ");
            return "%s at %s%s"
                    .formatted(
                            runs ? "runs" : "waits", place, callee.map(", in "::concat).orElse(""));
        }

        // A thread in Object.wait is listed with the lock that it has released.
        private static String holder(String lock, List<Stack> all) {
            return all.stream()
                    .filter(other -> other.text.contains("- locked " + lock))
                    .filter(other -> !other.text.contains("- waiting on " + lock))
                    .map(other -> ", which the thread at %s holds".formatted(other.place))
                    .findFirst()
                    .orElse("");
        }
    }
}
