package proglog.topics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.consensus.ClusterNode;
import proglog.security.CertificateWatch;
import proglog.security.MutualTls;
import proglog.text.VisibleText;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.v1.ListenerReport;

/// Checks what the node's clients will meet, and logs each change of the result. Thread-safe.
final class ReachCheck {

    private static final Logger logger = LoggerFactory.getLogger(ReachCheck.class);

    private final ReplicaContext node;
    private final AddressFaults addresses;
    private final List<CertificateWatch> certificates;
    private List<String> logged = List.of(); // guarded by this

    private ReachCheck(
            ReplicaContext node, AddressFaults addresses, List<CertificateWatch> certificates) {
        this.node = node;
        this.addresses = addresses;
        this.certificates = certificates;
    }

    /// Checks now, and guards the reloads of both certificates from now on.
    static ReachCheck start(
            ReplicaContext node, List<Endpoint> own, MutualTls clients, MutualTls peers) {
        List<String> hosts =
                own.stream()
                        .filter(Endpoint::isEncrypted)
                        .map(one -> one.advertised().host())
                        .distinct()
                        .toList();
        String forPeers = HostPort.parse(node.config().self().raftAddress()).host();
        var check =
                new ReachCheck(
                        node,
                        new AddressFaults(List.copyOf(own), new HostLookups()::latest),
                        List.of(
                                CertificateWatch.ofServer(clients, hosts),
                                CertificateWatch.ofPeer(peers, forPeers)));
        var _ = check.faults();
        return check;
    }

    /// Why callers would miss this node or reject it, each with a remedy. It waits for no network.
    synchronized List<String> faults() {
        List<String> found = new ArrayList<>(addresses.among(ofOtherNodes()));
        certificates.forEach(watch -> found.addAll(watch.check()));
        found.stream()
                .filter(fault -> !logged.contains(fault))
                .forEach(fault ->
                        logger.warn(
                                "this node cannot be reached as it advertises: {}",
                                VisibleText.brief(fault)));
        if (found.isEmpty() && !logged.isEmpty()) {
            logger.info("the advertised addresses and the certificates pass the check again");
        }
        logged = List.copyOf(found);
        return logged;
    }

    // A node that is down may have left its address to this one.
    private Map<String, List<HostPort>> ofOtherNodes() {
        NodeStatuses reports = node.reports();
        Map<String, List<HostPort>> all = new HashMap<>();
        for (ClusterNode other : reports.members()) {
            if (!other.name().equals(node.name())) {
                all.put(other.name(), advertisedBy(other));
            }
        }
        if (node.isIdle()
                && all.values().stream().flatMap(List::stream).anyMatch(addresses::advertises)) {
            reports.poll(); // an idle node does not know who is up
        }
        all.keySet().removeIf(name -> reports.of(name).isEmpty());
        return all;
    }

    private List<HostPort> advertisedBy(ClusterNode other) {
        Stream<String> listeners =
                node.reports().addresses().of(other.name()).listeners().stream()
                        .map(ListenerReport::getAddress);
        return Stream.concat(Stream.of(other.rpcAddress()), listeners)
                .flatMap(address -> HostPort.find(address).stream())
                .toList();
    }
}
