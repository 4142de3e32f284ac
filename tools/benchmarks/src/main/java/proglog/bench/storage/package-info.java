/// The log in files, against raw writes of the same bytes. Start with [StorageBench].
@NullMarked
package proglog.bench.storage;

import org.jspecify.annotations.NullMarked;
