package proglog.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import proglog.cli.node.ProcessControl;

/// Saturates the cores with processes that do nothing but loop. For one thread only.
///
/// Each has a session of its own, as a node has, because Linux may share the cores equally between
/// sessions. Each ends by itself when this JVM is gone.
final class BusyCores implements AutoCloseable {

    private final List<ProcessControl> processes = new ArrayList<>();

    private BusyCores() {}

    static BusyCores start(int perCore) throws IOException {
        String loop = "while kill -0 %s; do :; done".formatted(ProcessHandle.current().pid());
        BusyCores busy = new BusyCores();
        try {
            while (busy.processes.size() < perCore * Runtime.getRuntime().availableProcessors()) {
                List<String> command = ProcessControl.inOwnSession(List.of("sh", "-c", loop));
                busy.processes.add(ProcessControl.ofChild(new ProcessBuilder(command).start()));
            }
            return busy;
        } catch (IOException | RuntimeException failure) {
            busy.close();
            throw failure;
        }
    }

    @Override
    public void close() {
        processes.forEach(ProcessControl::kill);
    }
}
