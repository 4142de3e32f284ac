package proglog.learn;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import proglog.learn.Member.Access;
import proglog.learn.Member.Kind;
import proglog.learn.Merge.Choice;

/// The code that a [Merge] results in, and where its lines come from. Immutable once it is made.
final class MergedText {

    private final StringBuilder code = new StringBuilder();
    private final Map<Integer, Integer> readersLines = new HashMap<>();
    private final Map<String, String> qualified = new HashMap<>();
    private final Set<Member> written = Collections.newSetFromMap(new IdentityHashMap<>());
    private int line = 1;

    private MergedText() {}

    static MergedText of(Choice file) {
        MergedText text = new MergedText();
        text.write(file);
        return text;
    }

    String code() {
        return code.toString();
    }

    /// The number that a line has in the reader's file; empty for a line of the reference.
    Optional<Integer> readersLine(int merged) {
        return Optional.ofNullable(readersLines.get(merged));
    }

    private void write(Choice choice) {
        Member member = choice.member;
        if (choice.rival.isEmpty()) {
            writeWhole(member, choice.isReaders);
            return;
        }
        Member rival = choice.rival.get();
        if (member.kind() == Kind.IMPORT && !choice.isTodays()) { // two types with one simple name
            rival.names().forEach(name -> qualified.put(name, rival.shape()));
        }
        Member.Text text = widened(member, rival.access());
        append(choice.isReaders ? renumbered(text, rival) : text, choice.isReaders);
        List<Choice> members =
                choice.members.stream()
                        .filter(one -> one.isIncluded)
                        .sorted(Comparator.comparing(one -> one.member.kind() != Kind.IMPORT))
                        .toList();
        if (member.kind() == Kind.ENUM && member.members().isEmpty() && !members.isEmpty()) {
            code.append(';');
        }
        members.forEach(one -> writeInOrder(one, members, !one.isReaders));
        append((choice.isReaders ? member : rival).closing(), true);
    }

    // The initializer of today's field may read a field that comes later in the reader's file.
    private void writeInOrder(Choice choice, List<Choice> siblings, boolean mayReadAhead) {
        if (!written.add(choice.member)) {
            return;
        }
        if (mayReadAhead && isField(choice)) {
            siblings.stream()
                    .filter(other ->
                            isField(other) && other.member.isAmong(choice.member.uses().direct()))
                    .forEach(other -> writeInOrder(other, siblings, true));
        }
        write(choice);
    }

    private static boolean isField(Choice choice) {
        return choice.member.kind() == Kind.FIELD || choice.member.kind() == Kind.CONSTANT;
    }

    private void writeWhole(Member member, boolean isReaders) {
        append(member.text(), isReaders);
        member.members().forEach(inner -> writeWhole(inner, isReaders));
        append(member.closing(), isReaders);
    }

    private static Member.Text renumbered(Member.Text text, Member todays) {
        return todays.task()
                .map(task ->
                        text.code().replaceFirst("@Task\\(\"[\\w.]+\"", "@Task(\"" + task + "\""))
                .map(renumbered -> new Member.Text(renumbered, text.line()))
                .orElse(text);
    }

    // Callers of either version must be able to reach the member.
    private static Member.Text widened(Member member, Access access) {
        if (access.compareTo(member.access()) <= 0) {
            return member.text();
        }
        String text = member.text().code();
        String keyword =
                access == Access.PACKAGE ? "" : access.name().toLowerCase(Locale.ROOT) + " ";
        boolean hasKeyword = member.access() != Access.PACKAGE;
        MatchResult at =
                Tokens.of(text, 0, text.length())
                        .filter(token -> !hasKeyword || Tokens.ACCESS.contains(token.group()))
                        .findFirst()
                        .orElseThrow();
        String rest = text.substring(hasKeyword ? at.end() : at.start()).replaceFirst("^ ", "");
        return new Member.Text(
                text.substring(0, at.start()) + keyword + rest, member.text().line());
    }

    private void append(Member.Text text, boolean isReaders) {
        String added = isReaders ? text.code() : Tokens.renamed(text.code(), qualified);
        int first = line;
        for (int i = 0; i < added.length(); i++) {
            if (isReaders && (i == 0 || added.charAt(i - 1) == '\n')) {
                readersLines.put(line, text.line() + line - first);
            }
            line += added.charAt(i) == '\n' ? 1 : 0;
        }
        code.append(added);
    }
}
