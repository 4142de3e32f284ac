/// The checks of chapter 9. They run the reader's client and servers in a [ScriptedCluster]: three
/// servers in one process, in which a check decides who leads and which answer is lost.
@NullMarked
package proglog.course.client;

import org.jspecify.annotations.NullMarked;
