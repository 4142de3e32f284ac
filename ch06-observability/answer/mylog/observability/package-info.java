/// Chapter 6: [ObservedLog] measures any log from outside, so it sees how long an append takes, but
/// not why. It uses only OpenTelemetry's API; the program decides where the measurements go.
/// [CallLogger] says why a call has failed, and [Watchdog] whether appends work now.
@NullMarked
package mylog.observability;

import org.jspecify.annotations.NullMarked;
