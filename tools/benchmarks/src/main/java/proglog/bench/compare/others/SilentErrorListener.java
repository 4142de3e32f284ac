package proglog.bench.compare.others;

import io.nats.client.ErrorListener;

/// Ignores connection errors, which the calls report, too. Immutable.
final class SilentErrorListener implements ErrorListener {}
