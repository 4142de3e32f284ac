package proglog.course.client;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/// Loads the reader's classes anew, so that their static fields are as in a new process.
final class NewRun extends ClassLoader {

    private NewRun(ClassLoader parent) {
        super(parent);
    }

    /// The reader's test class in a new run.
    static ClientChecks of(ClientChecks checks) throws ReflectiveOperationException {
        var run = new NewRun(checks.getClass().getClassLoader());
        var constructor = run.loadClass(checks.getClass().getName()).getDeclaredConstructor();
        constructor.setAccessible(true);
        return (ClientChecks) constructor.newInstance();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null || !name.startsWith("mylog.") || name.startsWith("mylog.v1.")) {
            return loaded == null ? super.loadClass(name, resolve) : loaded;
        }
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] bytes = Objects.requireNonNull(file, name).readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
