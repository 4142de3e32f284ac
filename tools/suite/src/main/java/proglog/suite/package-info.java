/// `./proglog test`: the tests of many modules, several JVMs side by side. Begin with
/// [proglog.suite.Suite].
@NullMarked
package proglog.suite;

import org.jspecify.annotations.NullMarked;
