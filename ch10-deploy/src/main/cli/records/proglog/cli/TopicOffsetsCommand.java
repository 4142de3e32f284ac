package proglog.cli;

import java.io.IOException;
import java.io.PrintWriter;
import proglog.grpc.OffsetsCommand;

/// `proglog offsets`, with a line for each partition of a topic.
final class TopicOffsetsCommand extends OffsetsCommand {

    private final LogOptions server;

    TopicOffsetsCommand(LogOptions server) {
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
            int partition = 0;
            for (SelectedLog log : server.select(cluster)) {
                out.println(partition++ + " " + log.offsets());
            }
        }
    }
}
