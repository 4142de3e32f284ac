package mylog.broker;

import java.util.HashMap;
import java.util.Map;

/// Recognizes the copies of requests in a machine. Not thread-safe.
///
/// A client sends a request only after its previous one was applied, so its highest number says all
/// that has to be known.
final class Retries {

    private final Map<String, Long> highest = new HashMap<>();

    /// True only the first time for each stamp.
    boolean admit(Stamp stamp) {
        if (stamp.number() <= highest.getOrDefault(stamp.client(), 0L)) {
            return false;
        }
        highest.put(stamp.client(), stamp.number());
        return true;
    }
}
