/// All chapters in one process.
///
/// [Replica] starts the parts from the disk up, and closes them from the network down. [Admission]
/// joins the two lists of nodes: whom gossip finds, the leader makes a voter. No voter is ever
/// removed, because gossip cannot tell a dead node from one that restarts.
///
/// [Node] stays on 127.0.0.1. [Pod] runs the parts for a network: [SecureNode] admits clients by
/// their certificates, [DnsGossip] finds nodes whose addresses change, and [Founding] keeps a node
/// that has lost its disk from voting or founding. [TracedRaft] carries a trace from node to node.
/// Gossip and the admin port are not authenticated.
@NullMarked
package mylog.node;

import org.jspecify.annotations.NullMarked;
