package proglog.checks;

import static java.util.Objects.requireNonNull;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// What an IDE does to stop at a breakpoint, through the same interface. For one thread only.
record Debugger(VirtualMachine debugged) implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /// Attaches as soon as a JVM that `starter` starts listens on `port`.
    static Debugger attach(int port, Process starter)
            throws IOException, InterruptedException, IllegalConnectorArgumentsException {
        AttachingConnector socket =
                Bootstrap.virtualMachineManager().attachingConnectors().stream()
                        .filter(connector -> connector.name().endsWith("SocketAttach"))
                        .findFirst()
                        .orElseThrow();
        Map<String, Connector.Argument> arguments = socket.defaultArguments();
        requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        requireNonNull(arguments.get("port")).setValue(String.valueOf(port));
        long begin = System.nanoTime();
        while (true) {
            try {
                return new Debugger(socket.attach(arguments));
            } catch (ConnectException notYet) {
                if (starter.waitFor(100, TimeUnit.MILLISECONDS)
                        || System.nanoTime() - begin > PATIENCE.toNanos()) {
                    throw notYet;
                }
            }
        }
    }

    /// Lets the JVM run until it calls that method, and returns the frame in which it stands.
    StackFrame runTo(String type, String method)
            throws InterruptedException, IncompatibleThreadStateException {
        ClassPrepareRequest loaded = debugged.eventRequestManager().createClassPrepareRequest();
        loaded.addClassFilter(type);
        loaded.enable();
        for (EventSet events = next(); events != null; events = next()) {
            for (Event event : events) {
                if (event instanceof BreakpointEvent hit) {
                    return hit.thread().frame(0);
                }
                if (event instanceof ClassPrepareEvent prepared) {
                    prepared.referenceType().methodsByName(method).stream()
                            .filter(found -> found.location() != null)
                            .forEach(found ->
                                    debugged.eventRequestManager()
                                            .createBreakpointRequest(found.location())
                                            .enable());
                }
            }
            events.resume();
        }
        throw new AssertionError("%s.%s was not called".formatted(type, method));
    }

    private EventSet next() throws InterruptedException {
        return debugged.eventQueue().remove(PATIENCE.toMillis());
    }

    /// Lets the JVM run on.
    @Override
    public void close() {
        debugged.dispose();
    }
}
