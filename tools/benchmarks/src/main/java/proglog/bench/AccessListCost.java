package proglog.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.CasbinAuthorizer;
import proglog.security.Subject;

/// The cost per call of an access list of 1,000 rules. For one thread only.
final class AccessListCost implements Measurement {

    private static final int RULES = 1_000;
    private static final int TURNS = 200;

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Path directory = Files.createDirectory(scratch.next());
        List<Subject> known = subjects("subject");
        List<Subject> strangers = subjects("stranger");
        double first;
        Rounds turns;
        try (CasbinAuthorizer rules = BenchAccessList.open(directory, RULES)) {
            first = micros(rules, known, 1, true);
            turns =
                    Rounds.afterWarmUp(
                            scale,
                            () -> micros(rules, known, TURNS, true),
                            () -> micros(rules, strangers, TURNS, false));
        }
        return List.of(
                Figure.of(
                        "access-list",
                        "deciding about a call under 1,000 rules, 1,000 subjects taking turns",
                        "µs",
                        turns.samples(row -> row[0]),
                        Threshold.atMost(5),
                        Map.of("deniedMicros", turns.median(1), "firstCallMicros", first)));
    }

    private static List<Subject> subjects(String name) {
        return Stream.iterate(0, number -> number + 1)
                .limit(RULES)
                .map(number -> new Subject(name + "-" + number))
                .toList();
    }

    private static double micros(
            Authorizer rules, List<Subject> subjects, int turns, boolean expected) {
        long start = System.nanoTime();
        for (int turn = 0; turn < turns; turn++) {
            for (Subject subject : subjects) {
                if (rules.permits(subject, Authorizer.EVERYTHING, Action.PRODUCE) != expected) {
                    throw new IllegalStateException("a wrong answer about " + subject);
                }
            }
        }
        return RawFiles.seconds(start) * 1e6 / turns / subjects.size();
    }
}
