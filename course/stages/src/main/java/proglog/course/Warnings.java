package proglog.course;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Collects the first [Warning] of each cause. As an extension of a check, it reports each cause
/// once in a run, and fails the model answer. For many threads.
public final class Warnings implements Consumer<Warning>, AfterEachCallback {

    private final Map<String, Warning> byCause = new LinkedHashMap<>();

    @Override
    public synchronized void accept(Warning warning) {
        byCause.putIfAbsent(warning.cause(), warning);
    }

    public synchronized List<Warning> all() {
        return List.copyOf(byCause.values());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        var reported = context.getRoot().getStore(ExtensionContext.Namespace.create(getClass()));
        for (Warning warning : all()) {
            if (Boolean.getBoolean("proglog.course.model")) {
                throw new AssertionError("in the model answer, " + warning);
            }
            if (reported.get(warning.cause()) == null) {
                reported.put(warning.cause(), warning);
                context.publishReportEntry("warning", warning.toString());
                System.err.println("warning: " + warning); // Maven shows no report entries
            }
        }
    }
}
