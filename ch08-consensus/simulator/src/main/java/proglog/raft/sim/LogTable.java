package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongFunction;

/// Draws logs side by side, around the indexes at which they begin to differ. Immutable.
///
/// ```text
///                  index  127     128     129      …  260
///   a  term 3  commit 127  v125/1  v126/1  v127/1   …  v258/1
///   b  term 3  commit 127  v125/1  blank/3
/// ```
record LogTable(List<ServerView> servers) {

    private static final int LAST_ENTRIES = 5; // of a log that has no other to differ from

    /// The table with its heading; nothing if all logs are empty.
    String draw() {
        long end = servers.stream().mapToLong(ServerView::lastIndex).max().orElse(0);
        if (end == 0) {
            return "";
        }
        SortedSet<Long> shown = new TreeSet<>();
        for (long index : byImportance()) {
            if (servers.stream().anyMatch(one -> one.entry(index).isPresent() || index == end)
                    && shown.add(index)) {
                if (rows(shown).stream().anyMatch(row -> row.length() > Ladder.WIDTH)) {
                    shown.remove(index);
                }
            }
        }
        return "\n%s\n%s\n".formatted(heading(end), String.join("\n", rows(shown)));
    }

    private String heading(long end) {
        if (servers.size() == 1) {
            return "The log in the end, as value/term:";
        }
        long same = servers.stream().mapToLong(servers.getFirst()::sameAs).min().orElseThrow();
        return same == end
                ? "The logs in the end are equal. Their last entry, as value/term:"
                : "The logs in the end differ from index %s on. Their entries, as value/term:"
                        .formatted(same + 1);
    }

    private List<Long> byImportance() {
        SortedSet<Long> differences = new TreeSet<>();
        for (ServerView one : servers) {
            servers.stream()
                    .filter(other -> one.sameAs(other) < one.lastIndex())
                    .forEach(other -> differences.add(one.sameAs(other) + 1));
        }
        List<Long> indexes = new ArrayList<>(differences);
        servers.forEach(server -> indexes.add(server.lastIndex()));
        for (int distance : List.of(-1, 1, 2)) {
            differences.forEach(index -> indexes.add(index + distance));
        }
        for (int back = 1; servers.size() == 1 && back < LAST_ENTRIES; back++) {
            indexes.add(servers.getFirst().lastIndex() - back);
        }
        return indexes;
    }

    private List<String> rows(SortedSet<Long> shown) {
        List<List<String>> table = new ArrayList<>();
        table.add(row(List.of("", "", "index"), shown, String::valueOf, Long.MAX_VALUE));
        for (ServerView server : servers) {
            List<String> head =
                    List.of(
                            server.name(),
                            "term " + server.term(),
                            "committed " + server.commitIndex());
            table.add(row(head, shown, index -> cell(server, index), server.lastIndex()));
        }
        return table.stream().map(row -> align(row, table)).toList();
    }

    private static List<String> row(
            List<String> head, SortedSet<Long> shown, LongFunction<String> cell, long lastIndex) {
        List<String> row = new ArrayList<>(head);
        for (long index : shown) {
            if (index > shown.first() && !shown.contains(index - 1)) {
                row.add(shown.headSet(index).last() < lastIndex ? "…" : "");
            }
            row.add(cell.apply(index));
        }
        return row;
    }

    private static String cell(ServerView server, long index) {
        return server.entry(index)
                .map(entry -> ServerView.word(entry) + "/" + entry.term())
                .orElse(index <= server.discarded() ? "snapshot" : "");
    }

    private static String align(List<String> row, List<List<String>> table) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < row.size(); i++) {
            int column = i;
            int width = table.stream().mapToInt(one -> one.get(column).length()).max().orElse(0);
            line.append("  ").append(row.get(i)).repeat(' ', width - row.get(i).length());
        }
        return line.toString().stripTrailing();
    }
}
