package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the calls that would end in a `NoSuchMethodError` when a reader's classes take the place
/// of the reference's. Holds no state.
final class MissingMembers {

    private MissingMembers() {}

    /// The members that the remaining classes of `reference` use, and that the classes in `own` do
    /// not have.
    static List<String> of(Path own, Path reference) {
        List<ClassModel> readers = classes(own);
        List<ClassModel> references = classes(reference);
        Set<String> replaced =
                readers.stream().map(MissingMembers::outermost).collect(Collectors.toSet());
        Set<String> lacking =
                members(references.stream().filter(one -> replaced.contains(outermost(one))));
        lacking.removeAll(members(readers.stream()));
        Set<String> missing = new TreeSet<>();
        for (ClassModel user : references) {
            for (PoolEntry entry : user.constantPool()) {
                if (entry instanceof MemberRefEntry used && !replaced.contains(outermost(user))) {
                    String member = used.owner().asInternalName() + "." + used.name() + used.type();
                    if (lacking.contains(member)) {
                        missing.add(outermost(user) + " uses " + member);
                    }
                }
            }
        }
        return List.copyOf(missing);
    }

    private static Set<String> members(Stream<ClassModel> types) {
        Set<String> members = new HashSet<>();
        types.forEach(type -> {
            String owner = type.thisClass().asInternalName() + ".";
            type.methods().forEach(one -> members.add(owner + one.methodName() + one.methodType()));
            type.fields().forEach(one -> members.add(owner + one.fieldName() + one.fieldType()));
        });
        return members;
    }

    private static String outermost(ClassModel type) {
        return type.thisClass().asInternalName().replaceFirst("\\$.*", "");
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
