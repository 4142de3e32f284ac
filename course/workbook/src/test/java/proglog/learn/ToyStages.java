package proglog.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Stages for a [ToyCourse], and a reader's new project: 3a is Java with a score, 3b is a side
/// trip, 3c is a Dockerfile that needs a runtime, and 3d is a manifest.
final class ToyStages {

    static final String PROJECT = "my-proglog/";
    static final String SUM = "src/main/java/mylog/toy/Sum.java";

    private static final String LESSON =
            """
            ### Stage sum: add
            ### Stage extra-sum: add elsewhere (side trip)

            <!-- writes: Extra.java -->
            ### Stage image: build an image (needs Docker)
            <!-- writes: Dockerfile -->
            ### Stage pods: deploy
            <!-- writes: k8s/ -->
            """;

    private static final String MAP =
            """
            main road
            3a sum  30
            3c image  60  needs 3a
            3d pods  45

            side trip: elsewhere
            3b extra-sum  20  needs 3a
            """;

    private ToyStages() {}

    static ToyCourse in(Path root) throws IOException {
        ToyCourse toy = ToyCourse.in(root);
        toy.write("ch03-toy/README.md", LESSON);
        toy.write("course/stages/pom.xml", "");
        toy.write("course/stages/map.txt", MAP);
        toy.write("course/stages/src/Nothing.java", "");
        toy.isBuilt("course/stages");
        writeStarterAndAnswer(toy);
        writeTests(toy, root.resolve("docker"));
        new Answers(toy.course).starter().writeTo(root.resolve(PROJECT));
        toy.write("course/stages/starter/pom.xml", "");
        for (String given :
                List.of(
                        "pom.xml",
                        "README.md",
                        ".gitignore",
                        ".vscode/settings.json",
                        "mvnw",
                        "mvnw.cmd",
                        ".mvn/wrapper/maven-wrapper.properties")) {
            toy.write(PROJECT + given, "");
        }
        return toy;
    }

    static String type(String name, int value) {
        return "package mylog.toy; class %s { static int value() { return %s; } }"
                .formatted(name, value);
    }

    private static void writeStarterAndAnswer(ToyCourse toy) throws IOException {
        for (String name : new String[] {"Main", "Sum", "Extra"}) {
            String file = "mylog/toy/%s.java".formatted(name);
            toy.write("course/stages/starter/src/main/java/" + file, type(name, 0));
            toy.write("ch03-toy/answer/" + file, type(name, 4));
        }
        toy.write("course/stages/starter/files/Dockerfile", "# yours\n");
        toy.write("course/stages/starter/files/k8s/deployment.yaml", "# yours\n");
        toy.write("ch03-toy/answer/files/Dockerfile", "FROM java\n");
        toy.write("ch03-toy/answer/files/k8s/set.yaml", "replicas: 3\n");
    }

    private static void writeTests(ToyCourse toy, Path docker) throws IOException {
        test(
                toy,
                "3a",
                """
                @Test void adds(TestReporter reporter) {
                    Assertions.assertEquals(4, Sum.value());
                    reporter.publishEntry("score", "2 syncs");
                }
                """);
        test(toy, "3b", "@Test void adds() { Assertions.assertEquals(4, Extra.value()); }");
        test(
                toy,
                "3c",
                """
                @Test void passes() {}
                @Test void builds() throws Exception {
                    if (!Files.exists(Path.of("%s"))) Assumptions.abort("no Docker");
                    String text = Files.readString(project.resolve("Dockerfile"));
                    Assertions.assertTrue(text.contains("java"), "the image has no Java");
                }
                """
                        .formatted(docker.toString().replace('\\', '/')));
        test(
                toy,
                "3d",
                """
                @Test void hasASet() {
                    Assertions.assertTrue(Files.exists(project.resolve("k8s/set.yaml")));
                }
                @Test @Tag("optional") void runs() { Assumptions.abort("no cluster"); }
                """);
    }

    private static void test(ToyCourse toy, String stage, String methods) throws IOException {
        toy.write(
                "course/stages/starter/src/test/java/mylog/toy/Stage%sTest.java".formatted(stage),
                """
                package mylog.toy;

                import java.nio.file.*;
                import org.junit.jupiter.api.*;

                class Stage%sTest {
                    Path project = Path.of(System.getProperty("proglog.course.project", ""));

                    %s
                }
                """
                        .formatted(stage, methods));
        toy.write("ch03-toy/hints/%s.md".formatted(stage), "## 1\none\n## 2\ntwo\n## 3\nthree\n");
    }
}
