package proglog.console;

import proglog.ProducerSequence;
import proglog.http.Request;

/// The parameter `id` of an append, which the page draws at random for each action of its user.
///
/// It makes the append idempotent. The user may retry after a lost response, and a browser sends a
/// POST again by itself when a reused connection closes without a response.
final class AppendId {

    private AppendId() {}

    /// What identifies the batch of `request`; none without an `id`. Throws an
    /// `IllegalArgumentException` if the `id` is invalid.
    static ProducerSequence of(Request request) {
        String id = RecordQuery.one(request.query(), "id", "");
        if (id.isEmpty()) {
            return ProducerSequence.NONE;
        }
        if (!id.matches("[1-9]\\d{0,17}")) {
            throw new IllegalArgumentException("id must be a positive number of up to 18 digits");
        }
        return new ProducerSequence(Long.parseLong(id), 1);
    }
}
