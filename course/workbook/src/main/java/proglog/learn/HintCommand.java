package proglog.learn;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/// `./learn hint power-cut`: one hint more each time.
record HintCommand(Workbook workbook, PrintStream out) {

    int run(Stage stage, Optional<String> which) {
        List<String> hints = Hints.of(stage.hints()).hints();
        if (hints.isEmpty()) {
            throw new StuckException(
                    "%s has no hints; read again: %s"
                            .formatted(stage.name(), stage.section().in(stage.chapter())));
        }
        String key = "hint." + stage.id();
        int seen = Integer.parseInt(workbook.progress().get(key).orElse("0"));
        int number = which.map(HintCommand::number).orElse(Math.min(seen + 1, hints.size()));
        if (number < 1 || number > hints.size()) {
            throw new StuckException("there are hints 1 to %s".formatted(hints.size()));
        }
        workbook.progress().put(key, String.valueOf(Math.max(seen, number)));
        out.printf("hint %s of %s for %s%n%n", number, hints.size(), stage.name());
        out.println(hints.get(number - 1));
        out.println();
        out.println(
                number < hints.size()
                        ? "not enough? ./learn hint " + stage.shortName()
                        : "that was the last hint; ./learn solution %s shows the model answer"
                                .formatted(stage.shortName()));
        return 0;
    }

    private static int number(String text) {
        if (!text.matches("\\d{1,3}")) {
            throw new StuckException("'%s' is not a hint number".formatted(text));
        }
        return Integer.parseInt(text);
    }
}
