package proglog.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.cli.node.ProcessControl;

/// A child JVM that answers questions: one line on its standard input, one on its standard output.
/// For one thread only.
public final class AskedProcess implements AutoCloseable {

    private final String name;
    private final ProcessControl control;
    private final PrintWriter questions;
    private final BufferedReader answers;

    private AskedProcess(String name, Process process) {
        this.name = name;
        this.control = ProcessControl.ofChild(process);
        this.questions = new PrintWriter(process.outputWriter(), true);
        this.answers = process.inputReader();
    }

    /// Starts `main` with these JVM flags and arguments.
    public static AskedProcess start(List<String> flags, Class<?> main, List<?> arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(BenchProcess.java());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        arguments.forEach(argument -> command.add(argument.toString()));
        return new AskedProcess(main.getSimpleName(), BenchProcess.start(command));
    }

    /// Sends a question, and returns the answer.
    public String ask(Object... words) throws IOException {
        questions.println(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
        return answer();
    }

    /// The next line of its output.
    public String answer() throws IOException {
        String line = answers.readLine();
        if (line == null) {
            throw new ServerEndedException(name + " ended before it answered");
        }
        return line;
    }

    /// Kills the process with SIGKILL.
    @Override
    public void close() {
        control.kill();
    }
}
