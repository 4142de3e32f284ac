/// Tests of the loads of JSON events.
@NullMarked
package proglog.bench.compare.events;

import org.jspecify.annotations.NullMarked;
