/// The checks of chapter 6, which observe a log of their own and read the measurements from memory,
/// and [LocalTelemetry], which shows them to a person.
@NullMarked
package proglog.course.observability;

import org.jspecify.annotations.NullMarked;
