package proglog.learn;

import java.util.List;
import java.util.Set;

/// Chooses the program of `./learn run`. A project's files are never overwritten, so a program that
/// has to grow in older projects too is the course's, and runs in place of the project's `Main`.
record Programs(Project project) {

    // The hashes of the code of earlier starters' `Main`s, which ran chapter 5 or 6 alone.
    private static final Set<Integer> OUTGROWN = Set.of(0x6329f8aa, 0x692b07a4, 0x9f1ec33e);

    /// The main class for the package in `folder`, and the words that precede the `arguments`.
    List<String> of(Chapter chapter, String folder, List<String> arguments) {
        String number = String.valueOf(chapter.number());
        return switch (number + " " + arguments.stream().findFirst().orElse("")) {
            case "3 serve" -> List.of("proglog.course.storage.DurableServer");
            case "9 cluster" -> List.of("proglog.course.client.ClientCluster");
            case String _ when isOutgrown(folder) ->
                    List.of("proglog.course.layers.GrownServer", number);
            default ->
                    List.of(
                            folder.substring(ProjectFiles.JAVA.length()).replace('/', '.')
                                    + "Main");
        };
    }

    private boolean isOutgrown(String folder) {
        String code = project.files().texts().getOrDefault(folder + "Main.java", "");
        return OUTGROWN.contains(code.replaceAll("//.*|\\s", "").hashCode());
    }
}
