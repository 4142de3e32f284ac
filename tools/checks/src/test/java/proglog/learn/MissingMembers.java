package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the calls that would end in a `LinkageError` when a reader's classes take the place of the
/// reference's. Holds no state.
final class MissingMembers {

    private MissingMembers() {}

    /// The members of `reference` that other classes may use, and that the classes in `own` lack or
    /// declare with less access.
    static List<String> of(Path own, ClassPath reference) {
        List<String> missing = new ArrayList<>();
        for (ClassModel readers : classes(own)) {
            String name = readers.thisClass().asInternalName();
            if (readers.findAttribute(Attributes.enclosingMethod()).isEmpty()) {
                Set<String> present = members(readers);
                reference.folders().stream()
                        .map(folder -> folder.resolve(name + ".class"))
                        .filter(Files::exists)
                        .flatMap(file -> members(parse(file)).stream())
                        .filter(member -> !present.contains(member) && !member.contains("<clinit>"))
                        .forEach(member -> missing.add(name + ": " + member));
            }
        }
        return missing;
    }

    private static Set<String> members(ClassModel type) {
        Set<String> members = new HashSet<>();
        type.interfaces().forEach(one -> members.add("implements " + one.asInternalName()));
        type.methods()
                .forEach(one ->
                        add(members, one.flags(), one.methodName() + " " + one.methodType()));
        type.fields()
                .forEach(one -> add(members, one.flags(), one.fieldName() + " " + one.fieldType()));
        return members;
    }

    private static void add(Set<String> members, AccessFlags flags, String signature) {
        if (!flags.has(AccessFlag.PRIVATE) && !flags.has(AccessFlag.SYNTHETIC)) {
            members.add(flags.has(AccessFlag.STATIC) ? "static " + signature : signature);
            if (flags.has(AccessFlag.PUBLIC)) {
                members.add("public " + signature);
            }
        }
    }

    private static List<ClassModel> classes(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .map(MissingMembers::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ClassModel parse(Path file) {
        try {
            return ClassFile.of().parse(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
