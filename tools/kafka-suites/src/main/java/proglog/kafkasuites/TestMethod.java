package proglog.kafkasuites;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// A test method of Kafka. It is one test, or several if it has parameters or several clusters.
///
/// @param name such as `TransactionsTest.testBasicTransactions`
/// @param uniqueId by which JUnit finds the method
/// @param isOnOneNode whether it gets one node, however many brokers it asks for
record TestMethod(String suite, String name, String uniqueId, boolean isOnOneNode) {

    private static final String ONE_NODE = " (one node)";

    /// The test methods of the classes in `suites`. Rejects a class that has none.
    static List<TestMethod> discover(List<Section> suites) {
        Launcher launcher = LauncherFactory.create();
        List<TestMethod> all = new ArrayList<>();
        for (Section suite : suites) {
            for (String type : suite.entries()) {
                List<TestMethod> found = discover(launcher, suite.heading(), type);
                if (found.isEmpty()) {
                    throw new IllegalArgumentException("the class %s has no test".formatted(type));
                }
                all.addAll(found);
            }
        }
        return all;
    }

    private static List<TestMethod> discover(Launcher launcher, String suite, String entry) {
        String type = entry.replace(ONE_NODE, "");
        TestPlan plan =
                launcher.discover(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(load(type)))
                                .build());
        List<TestMethod> found = new ArrayList<>();
        for (TestIdentifier root : plan.getRoots()) {
            for (TestIdentifier one : plan.getDescendants(root)) {
                if (one.getSource().orElse(null) instanceof MethodSource method) {
                    String name =
                            type.substring(type.lastIndexOf('.') + 1)
                                    + "."
                                    + method.getMethodName();
                    found.add(
                            new TestMethod(
                                    suite, name, one.getUniqueId(), entry.endsWith(ONE_NODE)));
                }
            }
        }
        found.sort(Comparator.comparing(TestMethod::name));
        return found;
    }

    private static Class<?> load(String type) {
        try {
            return Class.forName(type, false, TestMethod.class.getClassLoader());
        } catch (ClassNotFoundException missing) {
            throw new IllegalArgumentException("Kafka's jars have no class " + type, missing);
        }
    }

    static TestMethod parse(String line) {
        String[] fields = line.split("\t");
        return new TestMethod(fields[0], fields[1], fields[2], Boolean.parseBoolean(fields[3]));
    }

    String line() {
        return String.join("\t", suite, name, uniqueId, String.valueOf(isOnOneNode));
    }

    /// Whether `word` is the name of this method, of its class or of its suite.
    boolean isNamedBy(String word) {
        return word.equals(suite) || word.equals(name) || name.startsWith(word + ".");
    }

    /// The method of a test such as `TransactionsTest.testBasicTransactions[2]`.
    static String nameOf(String test) {
        return test.replaceFirst("\\[\\d+]$", "");
    }
}
