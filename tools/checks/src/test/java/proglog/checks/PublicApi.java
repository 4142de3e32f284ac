package proglog.checks;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import com.google.protobuf.ProtocolMessageEnum;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a program may use of the chapters: each public type with its supertypes and members.
///
/// A message of a `.proto` file is listed with its fields' numbers and types instead of its
/// members.
record PublicApi(SequencedMap<String, Set<String>> byType) {

    // The packages of the modules that are not published.
    private static final Set<String> NO_API =
            Set.of(
                    "bench",
                    "checks",
                    "course",
                    "exam",
                    "launcher",
                    "learn",
                    "suite",
                    "torture",
                    "examples");

    private static final Set<String> OF_EVERY_OBJECT =
            Set.of("java.lang.Object", "java.lang.Record", "equals", "hashCode", "toString");

    private static final String ABSTRACT = "abstract ";

    static PublicApi ofTheClassPath() {
        SequencedMap<String, Set<String>> byType = new TreeMap<>();
        MainClasses.ALL.stream()
                .filter(PublicApi::isVisible)
                .forEach(type -> byType.put(type.getName(), members(type)));
        return new PublicApi(byType);
    }

    static PublicApi read(Path file) throws IOException {
        SequencedMap<String, Set<String>> byType = new TreeMap<>();
        Set<String> members = new TreeSet<>();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith("  ")) {
                members.add(line.strip());
            } else {
                members = byType.computeIfAbsent(line, _ -> new TreeSet<>());
            }
        }
        return new PublicApi(byType);
    }

    /// Writes the list that the next version is held to: `docs/development/releasing.md` says when.
    static void main(String... arguments) throws IOException {
        Files.write(Path.of(arguments[0]), ofTheClassPath().lines());
    }

    /// This list as [#read] reads it.
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        byType.forEach((type, members) -> {
            lines.add(type);
            members.forEach(member -> lines.add("  " + member));
        });
        return lines;
    }

    /// The types that `listed` lacks.
    PublicApi without(PublicApi listed) {
        SequencedMap<String, Set<String>> others = new TreeMap<>(byType);
        others.keySet().removeAll(listed.byType.keySet());
        return new PublicApi(others);
    }

    /// Everything of `released` that a program would miss, and what it would have to implement
    /// anew.
    List<String> breaks(PublicApi released) {
        List<String> breaks = new ArrayList<>();
        released.byType.forEach((type, members) -> {
            Set<String> today = byType.getOrDefault(type, Set.of());
            if (!byType.containsKey(type)) {
                breaks.add(type + " is gone");
                return;
            }
            members.stream()
                    .filter(member -> !today.contains(member))
                    .filter(member -> !today.contains(member.replace(ABSTRACT, "")))
                    .forEach(member -> breaks.add(type + ": gone: " + member));
            today.stream()
                    .filter(member -> member.startsWith(ABSTRACT) && !members.contains(member))
                    .forEach(member -> breaks.add(type + ": users must implement: " + member));
        });
        return breaks;
    }

    private static boolean isVisible(JavaClass type) {
        String chapter = type.getPackageName().replaceFirst("^proglog\\.?", "").split("\\.")[0];
        for (Optional<JavaClass> at = Optional.of(type);
                at.isPresent();
                at = at.get().getEnclosingClass()) {
            Set<JavaModifier> modifiers = at.get().getModifiers();
            if (!modifiers.contains(JavaModifier.PUBLIC)
                    && !modifiers.contains(JavaModifier.PROTECTED)) {
                return false;
            }
        }
        return !NO_API.contains(chapter) && !type.isAnonymousClass();
    }

    private static Set<String> members(JavaClass type) {
        if (type.isAssignableTo(Message.class)) {
            return fields(type);
        }
        if (type.isAssignableTo(ProtocolMessageEnum.class)
                || type.getSimpleName().endsWith("OrBuilder")) {
            return new TreeSet<>();
        }
        Stream<String> supertypes =
                Stream.concat(
                                type.getAllRawSuperclasses().stream(),
                                type.getAllRawInterfaces().stream())
                        .filter(each -> isVisible(each) || !each.getName().startsWith("proglog."))
                        .filter(each -> !OF_EVERY_OBJECT.contains(each.getName()))
                        .map(each -> "is " + each.getName());
        boolean isOpen =
                !type.reflect().isSealed() && !type.getModifiers().contains(JavaModifier.FINAL);
        Stream<String> methods =
                type.getAllMethods().stream()
                        .filter(each -> each.getOwner().getName().startsWith("proglog."))
                        .filter(each ->
                                isForUsers(each) && !OF_EVERY_OBJECT.contains(each.getName()))
                        .map(each ->
                                (isOpen && isLeftToUsers(each, type) ? ABSTRACT : "")
                                        + signature(each));
        Stream<String> constructors =
                type.getConstructors().stream()
                        .filter(PublicApi::isForUsers)
                        .map(each -> "new" + parameters(each));
        Stream<String> constants =
                type.getAllFields().stream()
                        .filter(each -> each.getModifiers().contains(JavaModifier.PUBLIC))
                        .filter(each -> each.getOwner().getName().startsWith("proglog."))
                        .map(PublicApi::constant);
        return Stream.of(supertypes, methods, constructors, constants)
                .flatMap(each -> each)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isForUsers(JavaCodeUnit method) {
        Set<JavaModifier> modifiers = method.getModifiers();
        return (modifiers.contains(JavaModifier.PUBLIC)
                        || modifiers.contains(JavaModifier.PROTECTED))
                && !modifiers.contains(JavaModifier.SYNTHETIC);
    }

    // A class may implement a method of its interface itself.
    private static boolean isLeftToUsers(JavaCodeUnit method, JavaClass type) {
        return isAbstract(method)
                && type.getAllMethods().stream()
                        .filter(each -> !each.getOwner().isInterface() && !isAbstract(each))
                        .noneMatch(each ->
                                method.getOwner().isInterface()
                                        && signature(each).equals(signature(method)));
    }

    private static boolean isAbstract(JavaCodeUnit method) {
        return method.getModifiers().contains(JavaModifier.ABSTRACT);
    }

    private static String signature(JavaCodeUnit method) {
        return (method.getModifiers().contains(JavaModifier.STATIC) ? "static " : "")
                + method.getName()
                + parameters(method)
                + ": "
                + method.getRawReturnType().getName();
    }

    private static String parameters(JavaCodeUnit method) {
        return method.getRawParameterTypes().stream()
                .map(JavaClass::getName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String constant(JavaField field) {
        return (field.getModifiers().contains(JavaModifier.STATIC) ? "static " : "")
                + field.getName()
                + ": "
                + field.getRawType().getName();
    }

    private static Set<String> fields(JavaClass message) {
        try {
            Descriptor type =
                    (Descriptor) message.reflect().getMethod("getDescriptor").invoke(null);
            return type.getFields().stream()
                    .map(field ->
                            field.getName()
                                    + " = "
                                    + field.getNumber()
                                    + (field.isRepeated() ? " repeated " : " ")
                                    + field.getType().name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(message.getName() + " has no descriptor", e);
        }
    }
}
