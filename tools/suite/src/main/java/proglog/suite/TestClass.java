package proglog.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A class of tests, as it was compiled. Immutable.
///
/// @param tags those of the class, of its methods and of its nested classes, also inherited ones
/// @param isExternal whether all of its tests need more than a JDK
record TestClass(Module module, String name, Set<String> tags, boolean isExternal) {

    /// The tag of tests that need more than a JDK: Docker, a browser, Node, root.
    static final String EXTERNAL = "external";

    /// The tags of tests that only `--slow` and the steps of `.ci/full` run. The tag `processes` is
    /// slow only for this runner: `./learn` runs such checks.
    static final List<String> SLOW = List.of("slow", "processes");

    private static final Pattern STAGE = Pattern.compile("Stage(\\d+)[a-z]Test");
    private static final ClassDesc TAG = ClassDesc.of("org.junit.jupiter.api.Tag");
    private static final ClassDesc TAGS = ClassDesc.of("org.junit.jupiter.api.Tags");

    /// All of a module: those whose names end in `Test`, as Surefire has it.
    ///
    /// @param withSlow whether slow methods run; otherwise their tags do not count
    static List<TestClass> of(Module module, boolean withSlow) {
        Path classes = module.folder().resolve("target/test-classes");
        if (!Files.isDirectory(classes)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(classes);
                ClassFiles types = new ClassFiles(module)) {
            return files.filter(file -> file.toString().endsWith("Test.class"))
                    .filter(file -> !file.getFileName().toString().contains("$"))
                    .sorted()
                    .flatMap(file ->
                            read(module, classes.relativize(file), file, types, withSlow).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<TestClass> read(
            Module module, Path name, Path file, ClassFiles types, boolean withSlow) {
        try {
            ClassModel model = ClassFile.of().parse(file);
            if (model.flags().has(AccessFlag.ABSTRACT)) {
                return Optional.empty();
            }
            Set<String> ofClass = new HashSet<>();
            List<ClassModel> parts = new ArrayList<>();
            for (ClassModel type : types.withSupertypes(model)) {
                ofClass.addAll(tags(type));
                parts.add(type);
                for (ClassModel nested : types.nested(type)) {
                    parts.addAll(types.withSupertypes(nested));
                }
            }
            Set<String> all = new HashSet<>();
            for (ClassModel part : parts) {
                all.addAll(tags(part));
                part.methods().stream()
                        .map(TestClass::tags)
                        .filter(tags -> withSlow || Collections.disjoint(tags, SLOW))
                        .forEach(all::addAll);
            }
            String path = name.toString();
            return Optional.of(
                    new TestClass(
                            module,
                            path.substring(0, path.length() - ".class".length())
                                    .replace(name.getFileSystem().getSeparator(), "."),
                            Set.copyOf(all),
                            ofClass.contains(EXTERNAL)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> tags(AttributedElement element) {
        Set<String> tags = new HashSet<>();
        element.findAttribute(Attributes.runtimeVisibleAnnotations())
                .ifPresent(found ->
                        found.annotations().stream()
                                .filter(one ->
                                        one.classSymbol().equals(TAG)
                                                || one.classSymbol().equals(TAGS))
                                .forEach(one -> collect(one, tags)));
        return tags;
    }

    private static void collect(Annotation annotation, Set<String> tags) {
        annotation.elements().forEach(element -> collect(element.value(), tags));
    }

    private static void collect(AnnotationValue value, Set<String> tags) {
        switch (value) {
            case AnnotationValue.OfString text -> tags.add(text.stringValue());
            case AnnotationValue.OfArray array -> array.values().forEach(one -> collect(one, tags));
            case AnnotationValue.OfAnnotation inner -> collect(inner.annotation(), tags);
            default -> {}
        }
    }

    /// Whether it has slow tests. If slow methods do not count, that is whether all of them are.
    boolean isSlow() {
        return !Collections.disjoint(tags, SLOW);
    }

    /// Its source file, from the root.
    String source() {
        return module.testSources() + "/" + name.replace('.', '/') + ".java";
    }

    /// Whether it checks the structure or the pages, which takes seconds.
    boolean isRule() {
        return tags.contains("rule");
    }

    /// Whether it keeps the processes of a cluster busy for minutes.
    boolean isHeavy() {
        return tags.contains("cluster") && (tags.contains("minutes") || tags.contains("longest"));
    }

    /// `FrameTest` and `proglog.storage.FrameTest`.
    boolean isCalled(String word) {
        return word.equals(name) || word.equals(simpleName());
    }

    /// Whether `word` names its module, or the chapter whose stage or simulator it tests.
    boolean belongsTo(String word) {
        Matcher stage = STAGE.matcher(simpleName());
        return module.isCalled(word)
                || (module.isCalled("simulator") && word.matches("ch08(-consensus)?"))
                || (stage.matches() && word.matches("ch0?" + stage.group(1) + "(-[^/]*)?"));
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
