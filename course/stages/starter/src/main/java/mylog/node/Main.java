package mylog.node;

import mylog.client.ClusterClient;
import proglog.course.node.Launcher;

/// `./learn run 10 [single | kills] [jraft]`: your node, in processes that run this class again.
final class Main {

    void main(String[] arguments) {
        System.exit(Launcher.run(Main.class, Node::start, ClusterClient::new, arguments));
    }
}
