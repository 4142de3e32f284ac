package proglog.raft.sim;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Looks for a mistake in [proglog.raft], and tells the shortest run that shows it.
///
/// Exit codes: 0 nothing is wrong, 1 something is, 2 an argument is not understood.
public final class Main {

    private static final String USAGE =
            """
            usage: ./proglog simulate [SEED | FIRST..LAST] [--page FILE]
              SEED          one simulation: how it begins, or what goes wrong in it
              FIRST..LAST   many of them; without this, 0..9999
              --page FILE   the story as a page for a browser, too\
            """;

    private static final Pattern SEEDS = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");
    private static final int SHOWN = 400; // steps of a run without a mistake, on a page

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        int code = run(List.of(arguments), out);
        if (code != 0) {
            System.exit(code);
        }
    }

    static int run(List<String> arguments, PrintStream out) throws IOException {
        Optional<String> seeds = Optional.empty();
        Optional<Path> page = Optional.empty();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            if (argument.equals("--page") && rest.hasNext()) {
                page = Optional.of(Path.of(rest.next()));
            } else if (seeds.isEmpty() && SEEDS.matcher(argument).matches()) {
                seeds = Optional.of(argument);
            } else {
                out.println(USAGE);
                return 2;
            }
        }
        return look(seeds.orElse("0..9999"), page, out);
    }

    private static int look(String seeds, Optional<Path> page, PrintStream out) throws IOException {
        Matcher range = SEEDS.matcher(seeds);
        range.matches();
        long first = Long.parseLong(range.group(1));
        boolean isOne = range.group(2) == null;
        long last = isOne ? first : Long.parseLong(range.group(2));
        if (last < first) {
            out.printf("%s has no seed: the lower one comes first%n", seeds);
            return 2;
        }
        Optional<FailedRun> mistake = new SeedRange(Subject.RAFT, first, last).findMistake();
        if (mistake.isPresent()) {
            Story story = Story.of(mistake.get());
            out.print(Ladder.draw(story));
            write(story, page);
            return 1;
        }
        if (isOne) {
            out.print(Ladder.draw(Simulation.tell(Subject.RAFT, first, Story.TOLD)));
            write(Simulation.tell(Subject.RAFT, first, SHOWN), page);
        }
        out.println((isOne ? "" : (last - first + 1) + " simulations: ") + "nothing went wrong");
        if (!isOne && page.isPresent()) {
            out.println("no page is written: it tells of a mistake, or of one seed");
        }
        return 0;
    }

    private static void write(Story story, Optional<Path> page) throws IOException {
        if (page.isPresent()) {
            Files.writeString(page.get(), StoryPage.write(story));
        }
    }
}
