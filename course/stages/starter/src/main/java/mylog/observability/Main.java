package mylog.observability;

import java.io.IOException;
import proglog.course.layers.GrownServer;

/// `./learn run 6`: chapter 5's server, with as much of this package as is written.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        GrownServer.run(6, arguments);
    }
}
