package mylog.discovery;

import java.io.IOException;
import proglog.course.discovery.Demo;

/// `./learn run 7` lists what this can show.
public final class Main {

    public static void main(String[] args) throws IOException {
        Demo.run(args, Swim::new, Gossip::start);
    }
}
