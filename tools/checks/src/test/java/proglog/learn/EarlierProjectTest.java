package proglog.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The projects that earlier versions made get today's stages. That of commit cd478c48 has chapter
/// 1 solved. That of commit 909aef46 has every model answer. Those of commits 92571253 and 58008a36
/// are on the main road, and solved up to Raft. That of commit 49fcd708 has every model answer of
/// the main road. All but that of commit 58008a36 have the files of guided Raft.
@Tag("seconds")
final class EarlierProjectTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path ARCHIVES = Path.of("src/test/resources/proglog/learn");

    @TempDir private Path reader;

    @ParameterizedTest(name = "commit {0}")
    @CsvSource({
        "cd478c48, full, next: stage file",
        "909aef46, full, next: stage server-log",
        "92571253, main, next: stage elections",
        "58008a36, main, next: stage elections",
        "49fcd708, main, next: ./learn exam"
    })
    void getsTheNewStagesAndKeepsEveryLine(String commit, String road, String next)
            throws IOException {
        Path archive = ARCHIVES.resolve("project-" + commit + ".zip");
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            Folders.copy(zip.getPath("/"), reader);
        }
        Project project =
                Project.of(new Workbook(new Course(ROOT, reader), InstantSource.system()));
        ProjectFiles guided = project.files().named(name -> name.contains("/java/proglog/raft/"));
        ProjectFiles before = project.files().unlike(guided);
        Route route = project.route();
        List<Stage> newer = route.road().stages().stream().filter(route::isMissing).toList();
        List<Stage> green = route.stagesIn(Route.State.GREEN);

        String said = learn("update");

        assertThat(project.files().texts()).containsAllEntriesOf(before.texts());
        assertThat(project.files().having("proglog.Task").texts()).isEmpty();
        assertThat(saved()).isEqualTo(guided);
        assertThat(newer).noneMatch(project.missingStages()::contains);
        assertThat(project.route().stagesIn(Route.State.GREEN)).isEqualTo(green);
        assertThat(newer).allSatisfy(stage -> assertThat(said).contains(stage.shortName()));
        assertThat(said).contains(next);
        assertThat(Files.readString(project.folder().resolve("pom.xml"))).contains("--add-opens");
        assertThat(learn("status")).contains(road + " road: ").contains(" 1[####]");
        assertThat(learn("update")).contains("files that were missing: 0\n");

        Chapter last = project.stages().getLast().chapter();
        Path classes = project.compiled(project.library(System.out), last).entries().getFirst();
        assertThat(classes.resolve("mylog/node/Main.class")).exists();
        assertThat(classes.resolve("mylog/broker/Main.class")).exists();
    }

    @ParameterizedTest(name = "chapter {0}")
    @CsvSource({"5, security", "6, observability"})
    void runsTheGrownServerUnlessTheReaderHasChangedTheMain(String number, String name)
            throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(ARCHIVES.resolve("project-909aef46.zip"))) {
            Folders.copy(zip.getPath("/"), reader);
        }
        Course course = new Course(ROOT, reader);
        Project project = Project.of(new Workbook(course, InstantSource.system()));
        Programs programs = new Programs(project);
        String folder = ProjectFiles.JAVA + "mylog/" + name + "/";

        assertThat(programs.of(course.chapter(number), folder, List.of()))
                .containsExactly("proglog.course.layers.GrownServer", number);

        Path main = project.folder().resolve(folder + "Main.java");
        Files.writeString(main, Files.readString(main).replace("serving", "my server:"));

        assertThat(programs.of(course.chapter(number), folder, List.of()))
                .containsExactly("mylog." + name + ".Main");
    }

    private ProjectFiles saved() {
        return Folders.list(reader.resolve(".learn/backups/project")).stream()
                .map(backup -> ProjectFiles.read(backup, ""))
                .reduce(ProjectFiles.NONE, ProjectFiles::with);
    }

    private String learn(String command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        int code = Main.run(new Course(ROOT, reader), List.of(command), out, out);
        assertThat(code).as(printed.toString(UTF_8)).isZero();
        return printed.toString(UTF_8).replace("\r\n", "\n");
    }
}
