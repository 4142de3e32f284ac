package proglog.learn;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Gives today's names to the code of the first two releases. Holds no state.
final class Renaming {

    // The members that were renamed together with those types, by the class whose tasks use them.
    private static final Map<String, Map<String, String>> MEMBERS =
            Map.of(
                    "Index", Map.of("Tail", "IndexEntries"),
                    "LogWriter", Map.of("syncs", "state"),
                    "ProduceStream", Map.of("underWay", "inFlight"),
                    "Roster", Map.of("sighting", "state", "isHere", "isAlive"),
                    "Admission", Map.of("run", "startId"),
                    "RoleBalancer", Map.of("hurry", "retryNow"),
                    "Delivery",
                            Map.of(
                                    "underWay",
                                    "inFlight",
                                    "isAdmitted",
                                    "hasAnswered",
                                    "doubt",
                                    "markOutcomeUnknown"));

    private Renaming() {}

    /// Before there were topics, the object of every call was `EVERYTHING`. A `Permit` of that time
    /// would apply the default log's permissions to topics.
    static ReadersFile withTodaysObject(ReadersFile file) {
        boolean predatesTopics =
                file.name().equals("proglog/security/Permit.java")
                        && file.root()
                                .all()
                                .anyMatch(one ->
                                        !file.isWritten(one)
                                                && one.uses().all().contains("EVERYTHING"));
        return predatesTopics
                ? file.renamed(
                        file.name(),
                        file.source()
                                .text()
                                .replaceAll("(?<!\\.)Authorizer\\.EVERYTHING", "access.object()"))
                : file;
    }

    /// The files of a chapter with new names, if they are older than a [RenamedType].
    static List<ReadersFile> applyTo(Chapter chapter, List<ReadersFile> files) {
        Map<String, String> types = RenamedType.simpleNames(chapter.number());
        if (files.stream().noneMatch(file -> hasFormerName(file, types.keySet()))) {
            return files;
        }
        Set<String> present = files.stream().map(ReadersFile::name).collect(Collectors.toSet());
        List<ReadersFile> renamed = new ArrayList<>();
        for (ReadersFile file : files) {
            String name = Tokens.renamed(file.name(), types);
            if (!name.equals(file.name()) && present.contains(name)) {
                throw new StuckException(
                        "%s is the former name of %s; move the one that you do not want out of that directory"
                                .formatted(chapter.called(file.name()), chapter.called(name)));
            }
            Map<String, String> names = new HashMap<>(types);
            names.putAll(MEMBERS.getOrDefault(file.name().replaceAll(".*/|\\.java", ""), Map.of()));
            renamed.add(file.renamed(name, Tokens.renamed(file.source().text(), names)));
        }
        return renamed;
    }

    // The reader's own code proves nothing, because it may use any name.
    private static boolean hasFormerName(ReadersFile file, Set<String> former) {
        return file.source().tasks().stream().anyMatch(task -> former.contains(task.type()))
                || file.root()
                        .all()
                        .anyMatch(one ->
                                !file.isWritten(one)
                                        && !Collections.disjoint(one.uses().direct(), former));
    }
}
