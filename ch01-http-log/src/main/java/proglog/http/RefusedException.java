package proglog.http;

/// A request that the server rejects, with the status code and the message for the client.
final class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    /// `message` is sent to the client.
    RefusedException(int status, String message) {
        super(message, null, false, false); // a client's mistake needs no stack trace
        this.status = status;
    }

    Response response() {
        return Response.error(status, String.valueOf(getMessage()));
    }
}
