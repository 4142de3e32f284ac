package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A reader gets a starter and edits it, the course changes, and the merged class runs.
final class MergeTest {

    private static final String OURS = "ch03-toy/src/main/java/toy/Greeter.java";
    private static final String MINE = "ch03-toy/mine/toy/Greeter.java";
    private static final String BLANK =
            "throw new UnsupportedOperationException(\"TODO task 3.1\");";
    private static final String GREETER =
            """
            package toy;

            import java.util.List;

            public final class Greeter {
                private final String word = "hello";

                @Override
                public String toString() {
                    return greet("Ada") + end();
                }

                private String end() {
                    return List.of(".").getFirst();
                }

                @Task("3.1")
                private String greet(String name) {
                    return word + " " + name;
                }
                // more
            }

            @interface Task { String value(); }
            """;

    @TempDir private Path root;

    @BeforeEach
    void start() throws IOException {
        Desk.write(root.resolve("ch03-toy/pom.xml"), "");
        Desk.write(root.resolve("ch03-toy/README.md"), "### Task 3.1: greet\n");
        Desk.write(root.resolve(OURS), GREETER);
        learn("start", "3");
    }

    @Test
    void runsTheReadersMethodInTodaysClassAndLeavesTheFileAlone() throws Exception {
        edit(MINE, BLANK, "return name + word;");
        String before = read(MINE);
        edit(
                OURS,
                "List.of(\".\").getFirst()",
                "Set.of(MARK).iterator().next()",
                "util.List",
                "util.Set");
        edit(OURS, "// more", "private static final String MARK = \"\"\"\n  // !\"\"\";");

        assertThat(run()).isEqualTo("Adahello// !");
        assertThat(overlay().notes()).isEmpty();
        assertThat(read(MINE)).isEqualTo(before);
    }

    @Test
    void keepsTheReadersImportsFieldsTypesAndFiles() throws Exception {
        edit(MINE, BLANK, "return new Pair(a, b) + Own.of(max(a, b));");
        edit(
                MINE,
                "import java.util.List;",
                "import java.util.*; import static java.lang.Math.max;");
        edit(MINE, "// more", "int a = 1, b; { b = 2; }; private record Pair(int x, int y) {}");
        Desk.write(
                root.resolve(MINE).resolveSibling("Own.java"),
                "package toy; class Own { static String of(int i) { return \"#\" + i; } }");
        edit(OURS, "\".\"", "\"!\"");

        assertThat(run()).isEqualTo("Pair[x=1, y=2]#2!");
        learn("update", "3");
        assertThat(read(MINE)).contains("\"!\"");
        assertThat(run()).isEqualTo("Pair[x=1, y=2]#2!");
    }

    @Test
    void takesNoLayoutOrCommentForAChange() throws Exception {
        edit(
                MINE,
                "    ",
                "\t",
                " {\n",
                " /* mine */\n{\n",
                "\n",
                "\r\n",
                "package",
                "\uFEFFpackage");
        edit(OURS, "\".\"", "\"!\"");

        assertThat(run()).isEqualTo("hello Ada!");
    }

    @Test
    void keepsAnEditOutsideTheTasksAndSaysWhenItHidesNewerCode() throws Exception {
        edit(MINE, "\".\"", "\"?\"");
        assertThat(overlay().notes()).isEmpty();

        edit(OURS, "\".\"", "\"!\"");

        assertThat(run()).isEqualTo("hello Ada?");
        assertThat(overlay().notes())
                .singleElement()
                .asString()
                .contains("Greeter.end()", "delete or rename");
        edit(MINE, "String end()", "String myEnd()");
        assertThat(run()).isEqualTo("hello Ada!");
    }

    @Test
    void doesNotRestoreAPrivateMemberThatTheReaderDoesWithout() throws Exception {
        startWith("private final int size;\npublic Greeter() { size = 1; }");
        edit(
                MINE,
                "private final int size;",
                "",
                "size = 1;",
                "",
                BLANK,
                "int size = 2; return name + size;");

        assertThat(run()).isEqualTo("Ada2.");
    }

    @Test
    void keepsARemovedMemberOnlyForTheReadersCode() throws Exception {
        startWith("private Gone gone() { return null; }");
        edit(MINE, BLANK, "return name + end();");
        edit(
                OURS,
                "private Gone gone() { return null; }",
                "",
                "end()",
                "last()",
                "import java.util.List;",
                "",
                "List.of(\".\").getFirst()",
                "\"!\"");

        assertThat(run()).isEqualTo("Ada.!");
    }

    @Test
    void rejectsAFieldThatTodaysCodeNoLongerMaintains() throws IOException {
        startWith("private int count;\npublic Greeter() { count = 1; }");
        edit(MINE, BLANK, "return name + count;");
        edit(OURS, "count", "total");

        assertThatThrownBy(this::run)
                .hasMessageContainingAll("Greeter.java:19", "variable count", "./learn update 3");
    }

    @Test
    void followsHeadersComponentsAndConstantsAroundNestedTasks() throws Exception {
        startWith(
                """
                enum Tone { LOW }
                record Note(int pitch) {
                    @Task("3.2") Note { pitch++; }
                }\
                """);
        edit(MINE, BLANK.replace("3.1", "3.2"), "pitch *= 10;");
        edit(
                OURS,
                "LOW }",
                "LOW, HIGH; static Tone top() { return HIGH; } }",
                "int pitch",
                "int pitch, Tone tone");
        edit(
                OURS,
                "class Greeter",
                "class Greeter implements Cloneable",
                "+ end()",
                "+ new Note(2, Tone.top()) + (this instanceof Cloneable)");

        assertThat(run()).isEqualTo("hello AdaNote[pitch=20, tone=HIGH]true");
    }

    @Test
    void initializesAFieldBeforeTheOneThatReadsIt() throws Exception {
        String prefix = "private final String prefix = String.valueOf(1);";
        startWith(prefix);
        edit(
                OURS,
                prefix,
                "",
                "private final String word = ",
                prefix + "\nprivate final String word = prefix + ");

        assertThat(run()).isEqualTo("1hello Ada.");
    }

    @Test
    void widensAMethodThatOtherClassesCallNow() throws Exception {
        edit(MINE, BLANK, "return name;");
        edit(OURS, "private String greet", "String greet", "greet(\"Ada\")", "Other.call(this)");
        edit(
                OURS,
                "@interface",
                "class Other { static String call(Greeter g) { return g.greet(\"Bo\"); } }\n"
                        + "@interface");

        assertThat(run()).isEqualTo("Bo.");
    }

    @Test
    void rejectsAMethodThatItsCallersCannotLinkTo() throws IOException {
        edit(MINE, BLANK, "return name;");
        edit(OURS, "private String greet", "static Object greet");

        assertThatThrownBy(this::run)
                .hasMessageContaining("Greeter.greet(String) as 'static Object'; declare it so");
    }

    @Test
    void tellsTwoImportsOfOneNameApart() throws Exception {
        edit(
                MINE,
                "import",
                "import java.sql.Date;\nimport",
                BLANK,
                "return Date.class.getName();");
        edit(
                OURS,
                "import",
                "import java.util.Date;\nimport",
                "\".\"",
                "\" \" + Date.class.getName()");

        assertThat(run()).isEqualTo("java.sql.Date java.util.Date");
    }

    @Test
    void keepsTheReadersLinesInErrorsAndStackTraces() throws IOException {
        edit(OURS, "return greet(", "int more = 1;\n\n\nreturn more + greet(");
        edit(MINE, BLANK, "return nothing;");
        assertThatThrownBy(this::run).hasMessageContaining(MINE + ":19: cannot find symbol");

        edit(
                MINE,
                "return nothing;",
                "if (name.isEmpty()) { return name; }\nthrow new IllegalStateException();");

        assertThatThrownBy(this::run)
                .cause()
                .satisfies(thrown ->
                        assertThat(thrown.getStackTrace())
                                .extracting(Object::toString)
                                .startsWith(
                                        "toy.Greeter.greet(Greeter.java:20)",
                                        "toy.Greeter.toString(Greeter.java)"));
    }

    @Test
    void explainsAConstructorThatMissesANewField() throws IOException {
        startWith("public Greeter() {}");
        edit(MINE, "Greeter() {}", "Greeter() { end(); }");
        edit(OURS, "Greeter() {}", "Greeter() { size = 1; }\nfinal int size;");

        assertThat(overlay().notes()).singleElement().asString().contains("Greeter.Greeter()");
        assertThatThrownBy(this::run)
                .hasMessageContainingAll(MINE + ":21", "size", "./learn update 3");
    }

    @Test
    void quotesTheReferencesCodeThatDoesNotFit() throws IOException {
        edit(MINE, "String word = \"hello\"", "int word = 1");
        edit(OURS, "\".\"", "word.strip()");

        assertThatThrownBy(this::run)
                .hasMessageContainingAll("`return List.of(word.strip())", MINE, "Undo");
    }

    @Test
    void standsInForANewTaskUntilAnUpdateAddsItsStarter() throws Exception {
        edit(MINE, BLANK, "return name;");
        edit(
                OURS,
                "+ end()",
                "+ wave()",
                "// more",
                "@Task(\"3.2\")\nprivate int wave() { return 77; }");

        assertThat(run()).isEqualTo("Ada77");
        assertThat(overlay().blank()).containsExactly(new TaskId(3, 2));
        assertThatThrownBy(() -> overlay(_ -> true)).hasMessageContaining("./learn update 3");
        learn("update", "3");
        assertThat(read(MINE)).contains("return name;", "TODO task 3.2").doesNotContain("77");
    }

    @Test
    void doesNotSolveATaskWhoseMethodWasDeleted() throws IOException {
        edit(MINE, "String greet(", "String other(");

        assertThatThrownBy(this::run).hasMessageContaining("has no greet(String) any more");
    }

    @Test
    void takesTodaysSolutionIntoAnOlderFile() throws Exception {
        edit(
                OURS,
                "name",
                "person",
                "word + ",
                "loud() + ",
                "// more",
                "private String loud() { return \"HI\"; }");
        assertThat(run()).isEqualTo("HI Ada.");

        learn("solution", "3.1", "--take");

        assertThat(overlay().blank()).isEmpty();
        assertThat(run()).isEqualTo("HI Ada.");
    }

    @Test
    void mergesAClassThatHasNoTasksAnyMore() throws Exception {
        edit(OURS, "@Task(\"3.1\")", "", "hello", "hi");

        assertThat(run()).isEqualTo("hi Ada.");
    }

    @Test
    void leavesOutAClassThatIsGone() throws IOException {
        edit(MINE, BLANK, "return Gone.too();");
        Files.delete(root.resolve(OURS));

        overlay().compile(new ClassPath(List.of()), root.resolve("classes"));

        assertThat(overlay().notes()).singleElement().asString().contains(MINE + " is left out");
    }

    private void startWith(String members) throws IOException {
        edit(OURS, "// more", members);
        learn("start", "3");
    }

    // The texts are pairs: what is there, and its replacement.
    private void edit(String file, String... texts) throws IOException {
        for (int i = 0; i < texts.length; i += 2) {
            assertThat(read(file)).contains(texts[i]);
            Files.writeString(root.resolve(file), read(file).replace(texts[i], texts[i + 1]));
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    private void learn(String... words) {
        PrintStream quiet = new PrintStream(OutputStream.nullOutputStream());
        assertThat(Main.run(new Course(root, root), List.of(words), quiet, System.err)).isZero();
    }

    private Overlay overlay() {
        return overlay(_ -> false);
    }

    private Overlay overlay(Predicate<TaskId> tested) {
        Workbook workbook = new Workbook(new Course(root, root), InstantSource.system());
        Chapter chapter = workbook.course().chapter("3");
        return Overlay.of(chapter, workbook.desk(chapter), tested);
    }

    private Object run() throws IOException, ReflectiveOperationException {
        Path classes = root.resolve("classes");
        overlay().compile(new ClassPath(List.of()), classes);
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            Class<?> type = loader.loadClass("toy.Greeter");
            return type.getMethod("toString").invoke(type.getConstructor().newInstance());
        }
    }
}
