package proglog.launcher;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// Runs `proglog` or `learn` of a checkout, and compiles that program first if its sources have
/// changed.
///
/// At a program's first use, the script runs this file in Java's source-file mode.
final class Boot {

    private static final String LAUNCHER = "tools/launcher/src/main/java";
    private static final String WORKBOOK = "course/workbook/src/main/java";
    private static final String STAMP = "up-to-date"; // its mtime counts; the scripts test for it
    private static final int NOT_BUILT = 4;

    private final Path root;
    private final String name;
    private final List<String> sources;
    private final Path classes;

    private Boot(Path root, String name, List<String> sources) {
        this.root = root;
        this.name = name;
        this.sources = sources;
        this.classes = root.resolve("target").resolve(name);
    }

    /// Takes `launcher` or `learn`, and then the user's arguments.
    public static void main(String[] args) throws Throwable {
        Path root = Path.of(System.getenv("PROGLOG_HOME"));
        List<String> sources =
                args[0].equals("learn") ? List.of(WORKBOOK, LAUNCHER) : List.of(LAUNCHER);
        new Boot(root, args[0], sources).run(Arrays.copyOfRange(args, 1, args.length));
    }

    private void run(String[] arguments) throws Throwable {
        ClassLoader loader = Boot.class.getClassLoader();
        boolean isStale = isStale();
        if (isStale) {
            compileOrExit();
        }
        if (isStale || !loader.equals(ClassLoader.getSystemClassLoader())) {
            URL[] fresh = {classes.toUri().toURL()};
            loader = new URLClassLoader(fresh, ClassLoader.getPlatformClassLoader());
        }
        Method main =
                loader.loadClass("proglog." + name + ".Main").getMethod("main", String[].class);
        try {
            main.invoke(null, (Object) arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() == null ? thrown : thrown.getCause();
        }
    }

    private boolean isStale() {
        long compiled = classes.resolve(STAMP).toFile().lastModified();
        for (String folder : sources) {
            if (newest(root.resolve(folder).toFile()) > compiled) {
                return true;
            }
        }
        return false;
    }

    /// When `file`, or anything below it, was last changed; 0 if there is no such file. Hidden
    /// files, which editors and the Finder write, do not count.
    static long newest(File file) {
        long newest = file.lastModified();
        String path = file.getPath();
        String[] names = path.endsWith(".java") || path.endsWith(".class") ? null : file.list();
        for (int i = 0; names != null && i < names.length; i++) {
            if (!names[i].startsWith(".")) {
                newest = Math.max(newest, newest(new File(file, names[i])));
            }
        }
        return newest;
    }

    private void compileOrExit() {
        try {
            if (compile()) {
                return;
            }
            System.err.println("proglog: the sources in " + sources.getFirst() + " do not compile");
        } catch (IOException failure) {
            System.err.printf(
                    "proglog: cannot write to %s (%s); use a checkout that is your own%n",
                    classes, failure);
        }
        System.exit(NOT_BUILT);
    }

    // The classes are compiled into a temporary directory and moved one by one, so that a
    // concurrent command misses none.
    private boolean compile() throws IOException {
        Files.createDirectories(classes);
        Path temp = Files.createDirectory(HeldFiles.tempPathBeside(classes));
        Path stamp = Files.createFile(temp.resolve(STAMP));
        // A source with a future mtime, after a copy or a clock jump, is compiled only once.
        long begin = stamp.toFile().lastModified();
        for (String folder : sources) {
            begin = Math.max(begin, newest(root.resolve(folder).toFile()));
        }
        Files.setLastModifiedTime(stamp, FileTime.fromMillis(begin));
        try {
            if (!javac(temp)) {
                return false;
            }
            install(temp);
            HeldFiles.rename(stamp, classes.resolve(STAMP));
            return true;
        } finally {
            HeldFiles.deleteTree(temp);
        }
    }

    private void install(Path temp) throws IOException {
        try (Stream<Path> files = Files.walk(temp)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
                Path place = classes.resolve(temp.relativize(file));
                Files.createDirectories(place.resolveSibling(""));
                HeldFiles.rename(file, place);
            }
        }
    }

    private boolean javac(Path temp) {
        List<String> folders = sources.stream().map(one -> root.resolve(one).toString()).toList();
        return ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.err,
                                System.err,
                                "-nowarn",
                                "-proc:none",
                                "-XDstringConcat=inline", // the default takes 20 ms to link
                                "-d",
                                temp.toString(),
                                "-cp",
                                temp.toString(),
                                "-sourcepath",
                                String.join(File.pathSeparator, folders),
                                root.resolve(LAUNCHER, "proglog/launcher/Boot.java").toString(),
                                Path.of(folders.getFirst(), "proglog", name, "Main.java")
                                        .toString())
                == 0;
    }
}
