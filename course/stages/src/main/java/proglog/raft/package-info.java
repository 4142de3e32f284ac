/// The scenes of `./learn run 8`. They are in Raft's own package, because before stage 8f no server
/// works as a whole, and a scene has to call the reader's methods one by one.
@NullMarked
package proglog.raft;

import org.jspecify.annotations.NullMarked;
