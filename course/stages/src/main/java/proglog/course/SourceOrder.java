package proglog.course;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;

/// Runs checks in the order of their source file, inherited ones first, and ignores `@Order`. A
/// reader sees the first failure, so write the simplest check first.
public final class SourceOrder implements MethodOrderer {

    @Override
    public void orderMethods(MethodOrdererContext context) {
        List<String> names = new ArrayList<>();
        for (Class<?> type = context.getTestClass(); type != null; type = type.getSuperclass()) {
            names.addAll(0, methods(type));
        }
        context.getMethodDescriptors()
                .sort(Comparator.comparingInt(one -> names.indexOf(one.getMethod().getName())));
    }

    // A class file keeps the order of the source, and reflection does not.
    private static List<String> methods(Class<?> type) {
        String file = "/" + type.getName().replace('.', '/') + ".class";
        try (InputStream bytes = Objects.requireNonNull(type.getResourceAsStream(file), file)) {
            return ClassFile.of().parse(bytes.readAllBytes()).methods().stream()
                    .map(method -> method.methodName().stringValue())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
