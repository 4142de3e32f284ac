package proglog.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;

/// Gives `dev` its own JVM flags in the image, where no shell or launcher can choose them: the
/// entry point's JVM, which has the flags of `serve`, replaces itself with another. The process
/// stays the same, and so gets the container's signals.
final class DevJvm {

    /// Set by the image's entry point: the file with all options of the other JVM.
    private static final String OPTIONS = "proglog.dev.options";

    private DevJvm() {}

    /// Runs the command line `arguments` in the JVM for `dev`. Returns only outside the image, or
    /// if this JVM has to do.
    static void enter(String... arguments) {
        String options = System.getProperty(OPTIONS);
        // A user's options may conflict with ours, or have started an agent that holds a port.
        if (options != null
                && System.getenv("JAVA_TOOL_OPTIONS") == null
                && System.getenv("JDK_JAVA_OPTIONS") == null) {
            List<String> command = new ArrayList<>();
            command.add(System.getProperty("java.home") + "/bin/java");
            command.add("@" + options);
            command.add(Main.class.getName());
            command.addAll(List.of(arguments));
            execute(command);
        }
    }

    /// Replaces this process with `command`. Returns if its program cannot be run.
    @SuppressWarnings("restricted") // jvm.flags enables native access
    static void execute(List<String> command) {
        Linker linker = Linker.nativeLinker();
        MethodHandle execv =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("execv"),
                        FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment words = arena.allocate(ADDRESS, command.size() + 1L); // ends with NULL
            for (int i = 0; i < command.size(); i++) {
                words.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
            }
            var _ = (int) execv.invokeExact(words.getAtIndex(ADDRESS, 0), words);
        } catch (Throwable failure) {
            throw new IllegalStateException("execv cannot be called", failure);
        }
    }
}
