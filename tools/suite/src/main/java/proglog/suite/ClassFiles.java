package proglog.suite;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads the types that a module's tests are made of, without loading them. For one thread.
final class ClassFiles implements AutoCloseable {

    private final URLClassLoader files;

    ClassFiles(Module module) throws IOException {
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

    /// `type`, and the classes and interfaces from which it inherits tests and tags.
    List<ClassModel> withSupertypes(ClassModel type) throws IOException {
        List<ClassEntry> parents = new ArrayList<>(type.interfaces());
        type.superclass().ifPresent(parents::add);
        List<ClassModel> all = new ArrayList<>(List.of(type));
        for (ClassModel parent : read(parents)) {
            all.addAll(withSupertypes(parent));
        }
        return all;
    }

    /// The classes within `type`, which may be nested tests.
    List<ClassModel> nested(ClassModel type) throws IOException {
        return read(
                type.findAttribute(Attributes.nestMembers())
                        .map(NestMembersAttribute::nestMembers)
                        .orElse(List.of()));
    }

    private List<ClassModel> read(List<ClassEntry> types) throws IOException {
        List<ClassModel> found = new ArrayList<>();
        for (ClassEntry type : types) {
            String name = type.asInternalName() + ".class";
            try (InputStream file =
                    name.startsWith("java/") ? null : files.getResourceAsStream(name)) {
                if (file != null) {
                    found.add(ClassFile.of().parse(file.readAllBytes()));
                }
            }
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
