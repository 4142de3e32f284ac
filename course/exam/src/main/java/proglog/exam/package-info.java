/// `./learn exam`: judges a reader's cluster from outside, and scores it.
///
/// An [Entrant] is a node's program: the reader's, the model answer, the second answer, or the
/// production node. Each runs in three processes, as in `./learn run 10`, and is measured with
/// production's JVM flags. A [Sitting] is one such cluster on new files, with the history of its
/// clients.
///
/// ```text
///   FaultRun   the reader's nodes and clients, under a seeded schedule of faults ──▶ checked
///   Load       the reader's nodes, with the model answer's client                ──▶ checked
///   Race       a new cluster of each entrant, in turns under that load           ──▶ Scorecard
/// ```
///
/// The rungs are counted in `proglog.course.exam`, which needs no build of the production node.
///
/// The checker is torture's, and the load is that of the benchmarks. [Story] tells what the checker
/// finds, and also a node that ends or a cluster that stalls. `./learn` compiles the entrants, and
/// hands their class paths over in a [Plan]. `ExamTest` in `tools/checks` plants each file of this
/// module's directory `mistakes` in the model answer, and asks for its story.
///
/// The design leaves out all that needs root, and that has a price:
///
/// - `kill -9` loses no page cache, so a missing sync passes. The stages' simulated disk finds it.
/// - A link is cut inside the given engine's transport. Clients always reach every running node.
/// - A seed repeats the schedule of faults, and not the timing. Races of milliseconds, such as a
///   vote that a restart forgets, are left to Raft's simulator.
/// - The entrants share one machine with each other and with the clients, and a cluster that waits
///   for its turn still sends heartbeats. A scorecard compares them; it is no benchmark.
@NullMarked
package proglog.exam;

import org.jspecify.annotations.NullMarked;
