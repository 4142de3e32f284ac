package proglog.cli.remote;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.IntStream;
import proglog.grpc.cli.OffsetsCommand;
import proglog.loadbalance.FanOut;

/// `proglog offsets`, with a line for each partition of a topic.
public final class TopicOffsetsCommand extends OffsetsCommand {

    private final LogOptions server;

    public TopicOffsetsCommand(LogOptions server) {
        super(server);
        this.server = server;
    }

    @Override
    protected void print(PrintWriter out) throws IOException {
        if (server.topic().isEmpty()) {
            super.print(out);
            return;
        }
        try (ClusterConnection cluster = server.cluster()) {
            List<SelectedLog> logs = server.select(cluster);
            FanOut.CALLS.forEach(
                    IntStream.range(0, logs.size()).boxed().toList(),
                    partition -> partition + " " + logs.get(partition).offsets(),
                    out::println);
        }
    }
}
