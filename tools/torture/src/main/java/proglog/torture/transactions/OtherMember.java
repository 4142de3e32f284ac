package proglog.torture.transactions;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The process of an [OtherClient] that is one member of its group. For one thread only.
///
/// The program copies the value of each input to the group's results, and commits its offsets in
/// the same transaction. It aborts one transaction in four, and goes on from the committed offsets
/// after each. Its arguments are the servers, the group, its own name, and the topics of the inputs
/// and the results. It ends with its standard input.
///
/// | line | direction | meaning |
/// |---|---|---|
/// | a topic | in | subscribe to that topic alone |
/// | `reads 0 2` | out | the member now has these partitions of the inputs |
/// | `committed`, `aborted` | out | the end of a transaction |
/// | any other | out | a note for the history |
final class OtherMember implements AutoCloseable {

    private static final Duration EXIT = Duration.ofSeconds(60);

    private final String name;
    private final String group;
    private final Process process;
    private final PrintWriter commands;
    private final Harness harness;
    private boolean isSubscribed;
    private volatile Set<Integer> partitions = Set.of(); // written by the thread that listens

    private OtherMember(String name, String group, Process process, Harness harness) {
        this.name = name;
        this.group = group;
        this.process = process;
        this.commands = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
        this.harness = harness;
    }

    static OtherMember start(
            OtherClient client, int number, List<String> servers, Harness harness) {
        String group = client.group();
        String name = group + "-member" + number;
        List<String> command = new ArrayList<>(client.command());
        command.addAll(
                List.of(
                        String.join(",", servers),
                        group,
                        name,
                        Topics.INPUT,
                        Topics.resultsOf(group).topic()));
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            OtherMember member = new OtherMember(name, group, process, harness);
            Thread.ofPlatform().daemon().name(name).start(member::listen);
            member.subscribe(true);
            return member;
        } catch (IOException failure) {
            throw new UncheckedIOException(name + " cannot be started", failure);
        }
    }

    private void listen() {
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                harness.note("%s: %s".formatted(name, line));
                if (line.matches("reads( \\d+)*")) {
                    partitions =
                            Stream.of(line.split(" "))
                                    .skip(1)
                                    .map(Integer::valueOf)
                                    .collect(Collectors.toSet());
                } else if (line.equals("committed") || line.equals("aborted")) {
                    harness.count("transactions %s by the group %s".formatted(line, group));
                }
            }
        } catch (IOException _) {
            // the process was killed, or the run is over
        }
    }

    /// Makes the member read the inputs, or else a topic whose records it ignores. A member that
    /// left instead could stay in the group for its session timeout, and hide a slow rebalance.
    void subscribe(boolean toInputs) {
        isSubscribed = toInputs;
        harness.note("%s is told to %s the inputs".formatted(name, toInputs ? "read" : "give up"));
        commands.println(toInputs ? Topics.INPUT : Topics.resultsOf(group).topic());
    }

    /// What the member has been told, and what it has said last.
    Shares.Share share() {
        if (!process.isAlive()) {
            throw new IllegalStateException(
                    "%s has exited with code %s: see its lines in the history"
                            .formatted(name, process.exitValue()));
        }
        return new Shares.Share(name, isSubscribed, partitions);
    }

    /// Lets the member end its transaction and leave its group.
    void finish() throws InterruptedException {
        commands.close();
        if (!process.waitFor(EXIT)) {
            harness.note(name + " does not exit, and is killed");
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
