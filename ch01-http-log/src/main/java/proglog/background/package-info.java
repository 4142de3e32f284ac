/// Work for which no caller waits, and so whose failures would go unseen. Start with
/// [BackgroundThread], which begins its work again after a failure. Work on another thread passes
/// its failures to [BackgroundFailures] itself.
///
/// **Invariant.** No lasting failure stays hidden, and none floods the server log. An expected one,
/// such as a missing leader, becomes a warning once it has lasted a minute. Any other is counted,
/// and logged with its stack trace once a minute for each task and class of failure.
@NullMarked
package proglog.background;

import org.jspecify.annotations.NullMarked;
