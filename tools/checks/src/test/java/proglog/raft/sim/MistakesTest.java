package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Bytes;
import proglog.raft.Raft;

/// The simulator finds what is wrong with each Raft that has a classic mistake in it.
@Tag("seconds")
@Tag("slow")
final class MistakesTest {

    private static final int SEEDS = 2000;
    private static final int MOST_LINES = 70;
    private static final int MOST_COLUMNS = 250;

    static List<Mistake> mistakes() throws IOException {
        return Mistake.all();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void isFoundAndTold(Mistake mistake, @TempDir Path folder) throws Exception {
        compile(mistake, folder);

        String story;
        try (URLClassLoader raft = new RaftLoader(folder)) {
            story = hunt(raft).apply(SEEDS);
        }

        assertThat(story).as("what the simulator finds").isNotEmpty();
        assertThat(mistake.breaks()).contains(story.lines().findFirst().orElseThrow());
        assertThat(story.lines().count()).as(story).isLessThanOrEqualTo(MOST_LINES);
        assertThat(story.lines()).allMatch(line -> line.length() <= MOST_COLUMNS);
    }

    private static void compile(Mistake mistake, Path folder) throws IOException {
        Path source = folder.resolve(mistake.type() + ".java");
        Files.writeString(source, mistake.source());
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        int result =
                compiler.run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-nowarn",
                        "-d",
                        folder.toString(),
                        "-cp",
                        classPath(),
                        source.toString());
        assertThat(result).as("javac's exit code").isZero();
    }

    // Only what Raft uses: javac would open each of a hundred jars.
    private static String classPath() {
        return Stream.of(Raft.class, Bytes.class, NullMarked.class)
                .map(type -> Path.of(URI.create(RaftLoader.place(type).toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    @SuppressWarnings("unchecked")
    private static LongFunction<String> hunt(ClassLoader raft) throws ReflectiveOperationException {
        return (LongFunction<String>)
                raft.loadClass("proglog.raft.sim.MistakeHunt").getConstructor().newInstance();
    }

    /// Loads Raft and the simulator once more, with what is in a folder in the place of the rest.
    private static final class RaftLoader extends URLClassLoader {

        RaftLoader(Path folder) throws IOException {
            super(
                    new URL[] {
                        folder.toUri().toURL(),
                        place(Raft.class),
                        place(SeedRange.class),
                        place(MistakeHunt.class)
                    },
                    MistakesTest.class.getClassLoader());
        }

        private static URL place(Class<?> type) {
            return type.getProtectionDomain().getCodeSource().getLocation();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("proglog.raft.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
