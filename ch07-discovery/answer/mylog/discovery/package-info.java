/// Membership by SWIM. [Swim] probes, [View] decides which news to believe, and [Gossip] gives them
/// a socket and a clock.
///
/// Every [Message] carries the sender's whole view. That repairs any loss, and limits a cluster to
/// what fits in a datagram. The dead are never forgotten, and no sender is authenticated.
@NullMarked
package mylog.discovery;

import org.jspecify.annotations.NullMarked;
