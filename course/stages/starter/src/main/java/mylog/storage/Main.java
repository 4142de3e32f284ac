package mylog.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import proglog.course.Log;
import proglog.course.storage.Demos;

/// `./learn run 3 append one two` appends words to the log in `data/3`, and `list` prints it. The
/// other commands try your log on a simulated disk. The course itself runs `./learn run 3 serve`.
public final class Main {

    private static final Path FOLDER = Path.of("data", "3");
    private static final int SEGMENT_BYTES = 1024;

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        List<String> words = arguments.length == 0 ? List.of("help") : List.of(arguments);
        Demos demos = new Demos(FileLog::open);
        switch (words.getFirst()) {
            case "append" -> append(words.subList(1, words.size()));
            case "list" -> list();
            case "power-cut" -> System.out.println(demos.powerCut());
            case "failed-sync" -> System.out.println(demos.failedSync());
            case "read" -> System.out.println(demos.costOfARead());
            case "race" -> System.out.println(demos.race());
            default ->
                    System.out.println(
                            "say append WORD..., list, serve, power-cut, failed-sync, read or"
                                    + " race");
        }
    }

    private static void append(List<String> words) throws IOException {
        try (Log log = FileLog.open(FOLDER, SEGMENT_BYTES)) {
            for (String word : words) {
                log.append(word.getBytes(UTF_8));
            }
            System.out.println("the log ends at offset " + log.end());
        }
    }

    private static void list() throws IOException {
        try (Log log = FileLog.open(FOLDER, SEGMENT_BYTES)) {
            for (long at = 0; at < log.end(); at++) {
                System.out.println(at + ": " + new String(log.read(at).orElseThrow(), UTF_8));
            }
        }
    }
}
