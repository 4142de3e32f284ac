package mylog.security;

import java.io.IOException;
import proglog.course.layers.GrownServer;

/// `./learn run 5`: chapter 4's server behind [Tls] and [AccessList]. Further arguments may name a
/// directory of certificates, and then the lines of an ACL.
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        GrownServer.run(5, arguments);
    }
}
