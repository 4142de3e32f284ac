package mylog.discovery;

import java.io.IOException;
import proglog.course.discovery.Demo;

/// `./learn run 7`: chapter 6's server as a member. `./learn run 7 help` lists the rest.
public final class Main {

    public static void main(String[] args) throws IOException {
        Demo.run(args, Swim::new, Gossip::start);
    }
}
