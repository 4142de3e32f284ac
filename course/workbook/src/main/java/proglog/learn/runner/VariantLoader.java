package proglog.learn.runner;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Loads the classes and tests of the chapter in the working directory anew, some of them from
/// another folder; everything else is the parent's. For many threads.
///
/// So the many variants of one class are tried in one process, which has loaded the rest once.
final class VariantLoader extends URLClassLoader {

    private static final String OURS = "proglog.";

    static {
        ClassLoader.registerAsParallelCapable();
    }

    private VariantLoader(URL[] folders, ClassLoader parent) {
        super(folders, parent);
    }

    /// @param variant folders of classes, or `-` for the class path as it is
    static VariantLoader of(String variant, ClassLoader parent) throws IOException {
        List<URL> folders = new ArrayList<>();
        if (!variant.equals("-")) {
            for (String folder : variant.split(File.pathSeparator, -1)) {
                folders.add(Path.of(folder).toUri().toURL());
            }
            Path first = Path.of(variant.split(File.pathSeparator, -1)[0]);
            for (String entry :
                    System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                Path place = Path.of(entry);
                if (Files.isDirectory(place) && isLoadedAnew(place.toRealPath(), first)) {
                    folders.add(place.toUri().toURL());
                }
            }
        }
        return new VariantLoader(folders.toArray(URL[]::new), parent);
    }

    // The chapter's own folders, and those of a broker's module if the variant is of that module.
    private static boolean isLoadedAnew(Path place, Path variant) throws IOException {
        Path chapter = Path.of("").toRealPath();
        if (place.resolve("../../..").normalize().equals(chapter.resolveSibling("broker"))) {
            Path classes = place.resolveSibling("classes");
            try (Stream<Path> files = Files.walk(variant)) {
                return files.filter(Files::isRegularFile)
                        .anyMatch(file -> Files.exists(classes.resolve(variant.relativize(file))));
            }
        }
        return chapter.resolve("target").equals(place.getParent());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (getURLs().length == 0 || !name.startsWith(OURS)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? find(name) : loaded;
        }
    }

    private Class<?> find(String name) throws ClassNotFoundException {
        try {
            return findClass(name);
        } catch (ClassNotFoundException _) {
            return super.loadClass(name, false); // of an earlier chapter
        }
    }
}
