package proglog.course;

import java.util.Arrays;

/// A call of the reader's code that is right on some systems, and wrong on others. It fails no
/// stage.
///
/// @param call the method and the line that calls it: `Files.move at FileLog.java:40`
/// @param deed what the call has done, and to which file
/// @param advice what another system makes of that, and what to do instead
public record Warning(String call, String deed, String advice) {

    /// A warning about `method`, which the innermost line of the reader's code in `stack` calls.
    public static Warning of(String method, StackTraceElement[] stack, String deed, String advice) {
        String place =
                Arrays.stream(stack)
                        .filter(frame -> frame.getClassName().startsWith("mylog."))
                        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                        .findFirst()
                        .orElse("");
        return new Warning(method + place, deed, advice);
    }

    /// The same for all warnings that one repair ends, whatever their files.
    public String cause() {
        return call + " " + advice;
    }

    @Override
    public String toString() {
        return call + " " + deed + ".\n" + advice;
    }
}
