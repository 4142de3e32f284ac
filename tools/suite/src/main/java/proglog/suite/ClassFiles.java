package proglog.suite;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads the superclasses of a module's tests without loading them. For one thread.
final class Superclasses implements AutoCloseable {

    private final URLClassLoader files;

    Superclasses(Module module) throws IOException {
        List<URL> entries = new ArrayList<>();
        for (Path entry : classPath(module)) {
            entries.add(entry.toUri().toURL());
        }
        files = new URLClassLoader(entries.toArray(URL[]::new), null);
    }

    // An IDE compiles tests without writing that file. The launcher builds each module that runs.
    private static List<Path> classPath(Module module) {
        return Files.exists(module.folder().resolve("target/test.classpath"))
                ? module.classPath().entries()
                : List.of();
    }

    /// The methods of `type` and of its superclasses.
    List<MethodModel> methods(ClassModel type) throws IOException {
        List<MethodModel> all = new ArrayList<>(type.methods());
        String parent = type.superclass().orElseThrow().asInternalName();
        if (!parent.startsWith("java/")) {
            try (InputStream file = files.getResourceAsStream(parent + ".class")) {
                if (file != null) {
                    all.addAll(methods(ClassFile.of().parse(file.readAllBytes())));
                }
            }
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
