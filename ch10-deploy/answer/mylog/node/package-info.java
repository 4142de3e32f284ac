/// All chapters in one process.
///
/// [Node] opens the parts from the disk up, and closes them from the network down. [Admission]
/// joins the two lists of nodes: whom gossip finds, the leader makes a voter. No voter is ever
/// removed, because gossip cannot tell a dead node from one that restarts.
///
/// Clients are served in plaintext, and a node whose files are lost must not return under its name.
@NullMarked
package mylog.node;

import org.jspecify.annotations.NullMarked;
