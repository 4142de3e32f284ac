/// Microbenchmarks for JMH. Each answers one question.
@NullMarked
package proglog.bench.jmh;

import org.jspecify.annotations.NullMarked;
