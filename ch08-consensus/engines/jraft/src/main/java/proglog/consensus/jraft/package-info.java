/// The default engine: SOFAJRaft on chapter 3's log and chapter 5's TLS. Start with
/// [JRaftConsensus].
@NullMarked
package proglog.consensus.jraft;

import org.jspecify.annotations.NullMarked;
