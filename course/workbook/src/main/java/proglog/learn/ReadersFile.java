package proglog.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A file in `mine`, and which of its members the reader wrote. Immutable.
///
/// @param given the fingerprints of the members that are still as some starter had them
record ReadersFile(Source source, Member root, Set<String> given) {

    /// All files of the chapter. Fails for a syntax error.
    static List<ReadersFile> all(Chapter chapter, Desk desk) {
        Fingerprints released =
                Fingerprints.read(chapter.folder().resolveSibling(Fingerprints.RELEASED));
        Fingerprints received = desk.received();
        List<ReadersFile> files = new ArrayList<>();
        for (String name : desk.files()) {
            Source source = desk.file(name).orElseThrow();
            if (!source.errors().isEmpty()) {
                throw new StuckException(Overlay.notJava(chapter, source.errors().getFirst()));
            }
            files.add(Renaming.withTodaysObject(of(source, released, received)));
        }
        return files;
    }

    static ReadersFile of(Source source, Fingerprints released, Fingerprints received) {
        Member root = source.members();
        return new ReadersFile(
                source,
                root,
                root.all()
                        .filter(one -> one.task().isEmpty())
                        .filter(one ->
                                released.has(source.name(), one)
                                        || received.has(source.name(), one))
                        .map(Member::fingerprint)
                        .collect(Collectors.toSet()));
    }

    /// What the reader's code in the other `files` refers to.
    Set<String> usedByOthers(List<ReadersFile> files) {
        return files.stream()
                .filter(file -> !file.name().equals(name()))
                .flatMap(file -> file.root.all().filter(file::isWritten))
                .flatMap(member -> member.uses().all().stream())
                .collect(Collectors.toSet());
    }

    String name() {
        return source.name();
    }

    boolean isWritten(Member member) {
        return !member.isBlank() && !given.contains(member.fingerprint());
    }

    /// For a file that the reference lacks: whether it was a starter, and no other file needs it.
    boolean isObsolete(List<ReadersFile> files) {
        Set<String> used = usedByOthers(files);
        return !source.tasks().isEmpty()
                && root.members().stream().noneMatch(one -> one.hasMembers() && one.isAmong(used));
    }

    /// The same under another name, and with a `text` that has the same members in the same order.
    ReadersFile renamed(String name, String text) {
        Source renamed = Source.parse(name, text);
        Member renamedRoot = renamed.members();
        List<Member> before = root.all().toList();
        List<Member> after = renamedRoot.all().toList();
        return new ReadersFile(
                renamed,
                renamedRoot,
                IntStream.range(0, before.size())
                        .filter(i -> given.contains(before.get(i).fingerprint()))
                        .mapToObj(i -> after.get(i).fingerprint())
                        .collect(Collectors.toSet()));
    }
}
