package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The model answer, and the answers of the exam's rungs. Each directory in `exam/answer` adds one
/// idea to the answer before it: whole classes, and edits in `changes.txt`. Immutable.
record ExamAnswers(Answers answers, Chapter chapter) {

    /// The main code of all model answers.
    ProjectFiles model() {
        return answers.before(chapter).with(answers.of(chapter)).below("src/main/");
    }

    /// The model answer, and then the whole answer after each rung.
    List<ProjectFiles> ladder() {
        List<ProjectFiles> ladder = new ArrayList<>(List.of(model()));
        for (Path rung :
                Folders.list(chapter.folder().resolve("exam/answer")).stream()
                        .filter(Files::isDirectory)
                        .sorted()
                        .toList()) {
            Path file = rung.resolve("changes.txt");
            var changes = new Mistake(file.toString(), Chapter.read(file)); // of the same format
            ladder.add(
                    changes.in(ladder.getLast().with(ProjectFiles.read(rung, ProjectFiles.JAVA))));
        }
        return ladder;
    }

    /// The answer with all ideas.
    ProjectFiles second() {
        return ladder().getLast();
    }
}
