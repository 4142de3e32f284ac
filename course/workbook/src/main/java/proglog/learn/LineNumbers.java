package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.LineNumber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/// Gives the classes of merged files the line numbers of the reader's files, for stack traces and
/// debuggers. Code that is not in the reader's file gets no line numbers. Holds no state.
final class LineNumbers {

    // New stack maps would need the class hierarchy, so the compiler's maps are copied.
    private static final ClassFile FORMAT = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private LineNumbers() {}

    /// Rewrites the files below `classes` that were compiled from `texts`.
    static void restore(Path classes, Map<String, MergedText> texts) {
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
                ClassModel type = FORMAT.parse(file);
                String source =
                        type.findAttribute(Attributes.sourceFile())
                                .orElseThrow()
                                .sourceFile()
                                .stringValue();
                MergedText text = texts.get(Chapter.name(classes, file.resolveSibling(source)));
                if (text != null) {
                    Files.write(file, FORMAT.transformClass(type, renumbering(text)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ClassTransform renumbering(MergedText text) {
        return ClassTransform.transformingMethods((method, element) -> {
            if (element instanceof CodeModel code) {
                method.withCode(builder -> copy(code, builder, text));
            } else {
                method.with(element);
            }
        });
    }

    private static void copy(CodeModel code, CodeBuilder builder, MergedText text) {
        for (CodeElement element : code) {
            if (element instanceof LineNumber number) {
                text.readersLine(number.line()).ifPresent(builder::lineNumber);
            } else {
                builder.with(element);
            }
        }
        code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
    }
}
