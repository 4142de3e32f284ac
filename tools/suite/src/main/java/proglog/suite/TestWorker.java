package proglog.suite;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherExecutionRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs the classes that its input names. A line of the input has a class, the file for what the
/// class prints, and the class path of its module, with tabs between them. The results go to the
/// standard output, in lines that begin with [#MARK].
///
/// The input ends: so does the process.
final class TestWorker {

    /// What a line for the suite begins with; other lines were printed by processes of a test.
    static final char MARK = '\u0001';

    private TestWorker() {}

    /// Runs what it is told.
    ///
    /// @param args the selection, and whether slow tests take part
    static void main(String[] args) throws IOException {
        Selection selection = Selection.valueOf(args[0]);
        SlowTests slow = SlowTests.valueOf(args[1]);

        PrintStream suite =
                new PrintStream(
                        new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        Switch output = new Switch();
        PrintStream printed = new PrintStream(output, true, StandardCharsets.UTF_8);
        System.setOut(printed);
        System.setErr(printed);

        BufferedReader jobs =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Launcher launcher = LauncherFactory.create();
        for (String line = jobs.readLine(); line != null; line = jobs.readLine()) {
            String[] job = line.split("\t", -1);
            // A program that a test starts gets only the classes of the test's own module.
            System.setProperty("java.class.path", job[2]);
            LauncherDiscoveryRequestBuilder request =
                    LauncherDiscoveryRequestBuilder.request().selectors(selectClass(job[0]));
            switch (slow) {
                case EXCLUDED -> request.filters(TagFilter.excludeTags(TestClass.SLOW));
                case ONLY -> request.filters(TagFilter.includeTags(TestClass.SLOW));
                case INCLUDED -> {}
            }
            request.filters(TagFilter.includeTags(selection.tags()));
            try (OutputStream file = Files.newOutputStream(Path.of(job[1]))) {
                output.to(file);
                SuiteListener lines = new SuiteListener(suite, printed);
                launcher.execute(
                        LauncherExecutionRequestBuilder.request(request.build())
                                .listeners(lines)
                                .build());
                output.to(OutputStream.nullOutputStream());
                lines.end();
            }
        }
        System.exit(0); // whatever threads a test has left behind
    }

    /// Where the output of all threads goes now. For many threads.
    private static final class Switch extends OutputStream {

        private volatile OutputStream target = OutputStream.nullOutputStream();

        void to(OutputStream next) {
            target = next;
        }

        @Override
        public void write(int b) throws IOException {
            target.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            target.write(bytes, offset, length);
        }
    }
}
