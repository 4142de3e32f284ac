package proglog.agent;

import java.util.function.BooleanSupplier;
import proglog.console.Sender;
import proglog.http.Filter;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// Tells a client with a credential to retry if `gate` denies its request before the node has
/// loaded the stored rules, one of which may allow it. Immutable.
record EarlyGate(Filter gate, BooleanSupplier isLoaded) implements Filter {

    @Override
    public Response apply(Request request, Handler next) {
        boolean isEarly = Sender.of(request).isPresent() && !isLoaded.getAsBoolean();
        Response response = gate.apply(request, next);
        return isEarly && response.status() == 403
                ? Response.error(
                        503,
                        "the policy file does not allow this, and the node has not loaded the"
                                + " cluster's rules yet")
                : response;
    }
}
