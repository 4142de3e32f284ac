package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Hashes of the members that starters had, by file name. They tell what the course gave a reader
/// from what the reader wrote. Of a task, only the signature counts. Immutable.
///
/// A stored line is a file's name and its hashes, separated by spaces.
record Fingerprints(Map<String, Set<String>> byFile) {

    /// Where those of all released starters are, from the project's root.
    static final String RELEASED = "course/workbook/released-starters.txt";

    private static final String HEADING =
            "# Generated. With these hashes, ./learn tells the starters' code from a reader's.\n";

    static Fingerprints read(Path file) {
        Map<String, Set<String>> byFile = new TreeMap<>();
        String text = Files.exists(file) ? Chapter.read(file) : "";
        for (String line : text.lines().filter(one -> !one.startsWith("#")).toList()) {
            List<String> words = List.of(line.split(" ", -1));
            byFile.computeIfAbsent(words.getFirst(), _ -> new HashSet<>())
                    .addAll(words.subList(1, words.size()));
        }
        return new Fingerprints(byFile);
    }

    /// Readers have stored its results, so it cannot change.
    static String hash(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(UTF_8));
        return Long.toString(checksum.getValue(), Character.MAX_RADIX);
    }

    static String of(Member member) {
        return member.task().isPresent() ? hash(member.called()) : member.fingerprint();
    }

    boolean has(String file, Member member) {
        return byFile.getOrDefault(file, Set.of()).contains(of(member));
    }

    Fingerprints with(String file, Stream<Member> members) {
        Set<String> hashes = new HashSet<>(byFile.getOrDefault(file, Set.of()));
        members.map(Fingerprints::of).forEach(hashes::add);
        Map<String, Set<String>> all = new TreeMap<>(byFile);
        all.put(file, hashes);
        return new Fingerprints(all);
    }

    void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(HEADING);
        byFile.forEach((name, hashes) ->
                text.append(name)
                        .append(' ')
                        .append(String.join(" ", new TreeSet<>(hashes)))
                        .append('\n'));
        Desk.write(file, text.toString());
    }
}
