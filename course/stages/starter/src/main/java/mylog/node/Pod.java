package mylog.node;

import proglog.course.node.PodProcess;

/// The main class of your image, from stage secure-node on: one node, configured by the
/// environment.
public final class Pod {

    private Pod() {}

    public static void main(String[] arguments) {
        new PodProcess(
                        SecureNode::start,
                        Founding::decide,
                        Founding::forget,
                        DnsGossip::start,
                        Admission::admit)
                .run();
    }
}
