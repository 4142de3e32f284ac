/// Tests of the replicated log, on a scripted engine and on real ones.
@NullMarked
package proglog.consensus;

import org.jspecify.annotations.NullMarked;
