package proglog.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicInteger;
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
            AtomicInteger partition = new AtomicInteger();
            SelectedLog.offsetsOf(server.select(cluster))
                    .forEachOrdered(its -> out.println(partition.getAndIncrement() + " " + its));
        }
    }
}
