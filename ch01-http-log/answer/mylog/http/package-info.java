/// A log in memory, served over HTTP.
///
/// [MemoryLog] is a list behind one lock, which gives all appends one order. [LogHandler] turns
/// requests into calls of any log. The records end with the process; chapter 3 keeps them.
@NullMarked
package mylog.http;

import org.jspecify.annotations.NullMarked;
