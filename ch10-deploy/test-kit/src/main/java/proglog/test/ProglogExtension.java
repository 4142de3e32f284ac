package proglog.test;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;

/// Starts one node for a test class. A parameter of the type [Proglog] receives a client, and a
/// parameter of the type [ProglogNode] receives the node.
///
/// ```java
/// @ExtendWith(ProglogExtension.class)
/// class OrdersTest {
///     @Test
///     void takesAnOrder(Proglog proglog) {
///         assertEquals(0, proglog.logs().create("orders").append(Message.of("pen")));
///     }
/// }
/// ```
///
/// After each test the extension deletes the topics that the test has created, so the tests of a
/// class must not run concurrently. The default log keeps its records. Each test has a client of
/// its own, which the extension closes.
public final class ProglogExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(ProglogExtension.class);
    private static final String NODE = "node";
    private static final String LOGS_BEFORE = "logs before";

    private final Map<String, String> settings;

    /// Creates an extension whose node has the default settings.
    public ProglogExtension() {
        this(Map.of());
    }

    /// Creates an extension whose node has these settings. Use it in a static field with
    /// `@RegisterExtension`.
    public ProglogExtension(Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
    }

    /// @param owner the id of the context at whose end the node stops
    private record Running(ProglogNode node, Proglog client, String owner) {}

    private record Names(List<String> all) {}

    @Override
    public void beforeAll(ExtensionContext context) {
        var unused = running(context);
    }

    // A look-up in JUnit's store also finds the values of an enclosing class.
    private Running running(ExtensionContext context) {
        Store store = context.getStore(NAMESPACE);
        Running running = store.get(NODE, Running.class);
        if (running == null) {
            ProglogNode node = ProglogNode.start(settings);
            running = new Running(node, node.connect(), context.getUniqueId());
            store.put(NODE, running);
        }
        return running;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(NAMESPACE).put(LOGS_BEFORE, new Names(names(running(context).client())));
    }

    // Deleting a topic's first partition deletes the others. The consumer groups' log is kept.
    private static List<String> names(Proglog client) {
        return client.logs().list().getLogsList().stream()
                .map(LogInfo::getName)
                .filter(name -> !name.contains(":"))
                .toList();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return List.of(Proglog.class, ProglogNode.class)
                .contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ProglogNode node = running(context).node();
        if (parameter.getParameter().getType() == ProglogNode.class) {
            return node;
        }
        Store store = context.getStore(NAMESPACE);
        if (store.get(context.getUniqueId()) == null) {
            store.put(context.getUniqueId(), node.connect());
        }
        return Objects.requireNonNull(store.get(context.getUniqueId()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Names before = context.getStore(NAMESPACE).get(LOGS_BEFORE, Names.class);
        closeClient(context);
        if (before != null) {
            Proglog client = running(context).client();
            names(client).stream()
                    .filter(name -> !before.all().contains(name))
                    .forEach(client.logs()::delete);
        }
        closeNode(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        closeClient(context);
        closeNode(context);
    }

    private static void closeClient(ExtensionContext context) {
        Proglog client = context.getStore(NAMESPACE).remove(context.getUniqueId(), Proglog.class);
        if (client != null) {
            client.close();
        }
    }

    private static void closeNode(ExtensionContext context) {
        Running running = context.getStore(NAMESPACE).get(NODE, Running.class);
        if (running != null && running.owner().equals(context.getUniqueId())) {
            running.client().close();
            running.node().close();
        }
    }
}
