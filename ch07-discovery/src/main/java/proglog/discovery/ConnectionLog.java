package proglog.discovery;

import io.netty.channel.Channel;
import io.netty.handler.codec.DecoderException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.text.VisibleText;

/// Logs why this node has no connection with another one: each reason once, until it has one.
/// Thread-safe.
final class ConnectionLog {

    private static final Logger logger = LoggerFactory.getLogger(ConnectionLog.class);

    private static final int REMEMBERED = 256;

    private final ChangeFilter refusals = new ChangeFilter(); // by the address of the node
    private final Map<String, Set<String>> unreachable =
            new ConcurrentHashMap<>(); // reasons by address
    private final ChangeFilter malformed = new ChangeFilter(); // by IP address

    /// This node has rejected a connection from `caller`.
    void refused(Hello caller, String reason) {
        if (refusals.isNew(caller.address(), reason)) {
            logger.warn(
                    "rejected {} of {}: {}",
                    VisibleText.brief(caller.name()),
                    VisibleText.brief(caller.address()),
                    VisibleText.brief(reason));
        }
    }

    /// This node has accepted a connection from `caller`.
    void accepted(Hello caller) {
        refusals.forget(caller.address());
    }

    /// No connection to `address` could be opened.
    void unreachable(String address, String reason) {
        if (unreachable.size() > REMEMBERED) { // nodes that were replaced long ago
            unreachable.clear();
        }
        // The reasons alternate while a node is down: connection refused, timeout, rejected again.
        if (unreachable.computeIfAbsent(address, _ -> ConcurrentHashMap.newKeySet()).add(reason)) {
            logger.warn("cannot reach {}: {}", address, VisibleText.brief(reason));
        }
    }

    /// A connection to `address` is open.
    void reached(String address) {
        if (unreachable.remove(address) != null) {
            logger.info("reached {}", address);
        }
    }

    /// A node has sent bytes that are no frame.
    void malformed(Channel channel, DecoderException cause) {
        String from = ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
        String what = String.valueOf(cause.getMessage());
        if (malformed.isNew(from, what)) {
            logger.warn("closed a connection with {}: {}", from, VisibleText.brief(what));
        }
    }
}
