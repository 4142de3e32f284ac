package proglog.agent;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.List;

/// A directory in which chapter 3's `failing_disk.c` lets a call fail. That library lies beneath
/// the JDK, so it also gets the calls of `java.io` and of JRaft. The process must have preloaded
/// it.
@SuppressWarnings("restricted") // the library is the test's own
record WatchedDirectory(int number) {

    private static final SymbolLookup LIBRARY =
            SymbolLookup.libraryLookup(System.getenv("LD_PRELOAD"), Arena.global());
    private static final MethodHandle WATCH =
            find("watch", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT, JAVA_INT));
    private static final MethodHandle HAS_FAILED =
            find("has_failed", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle KILL =
            find("kill", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle HEAL = find("heal", FunctionDescriptor.ofVoid());
    private static final MethodHandle TRACE =
            find("trace", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    /// Lets the `nth` such `call` fail, counted from 1.
    static WatchedDirectory watch(Path directory, String call, int nth, boolean isDeadAfterwards) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment path = arena.allocateFrom(directory.toString());
            int dies = isDeadAfterwards ? 1 : 0;
            return new WatchedDirectory(
                    (int) call(WATCH, path, arena.allocateFrom(call), nth, dies));
        }
    }

    /// Ends all watches.
    static void heal() {
        var _ = call(HEAL);
    }

    boolean hasFailed() {
        return (int) call(HAS_FAILED, number) != 0;
    }

    /// Lets all calls fail from now on.
    void kill() {
        var _ = call(KILL, number);
    }

    /// The fields of each line of the trace. It exists from [#heal] until the next watch.
    List<List<String>> trace() {
        String text = ((MemorySegment) call(TRACE, number)).reinterpret(1L << 30).getString(0);
        return text.lines().map(line -> List.of(line.split("\t", -1))).toList();
    }

    private static MethodHandle find(String name, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(LIBRARY.findOrThrow("disk_" + name), type);
    }

    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (Throwable failure) {
            throw new AssertionError(failure);
        }
    }
}
