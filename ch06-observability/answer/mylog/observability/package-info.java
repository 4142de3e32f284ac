/// Chapter 6: [ObservedLog] measures any log from outside, so it sees how long an append takes, but
/// not why. It uses only OpenTelemetry's API; [Main] decides where the measurements go.
@NullMarked
package mylog.observability;

import org.jspecify.annotations.NullMarked;
