package proglog.kafka.protocol;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Reads the errors of any kind of response.
public final class ResponseErrors {

    private ResponseErrors() {}

    /// The last error of `response`, at any depth, or else `NONE`.
    public static Errors last(ApiMessage response) {
        List<Errors> errors = new ArrayList<>(List.of(Errors.NONE));
        ErrorFields.replace(
                response,
                error -> {
                    errors.add(error);
                    return error;
                });
        return errors.getLast();
    }
}
