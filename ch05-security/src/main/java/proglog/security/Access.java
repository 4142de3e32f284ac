package proglog.security;

import io.grpc.Context;
import java.util.List;
import java.util.stream.Collectors;
import proglog.text.VisibleText;

/// The actions of which a caller needs one to call a method. Without any, the method is open.
///
/// @param object what the call does them to
record Access(List<Action> anyOf, String object) {

    /// The object of the current call.
    static final Context.Key<String> OBJECT =
            Context.keyWithDefault("proglog-object", Authorizer.EVERYTHING);

    Access(List<Action> anyOf) {
        this(anyOf, Authorizer.EVERYTHING);
    }

    /// The same for the object of the current call.
    Access inCall() {
        return new Access(anyOf, OBJECT.get());
    }

    /// The object of the policy's line that would permit the call.
    String policyObject() {
        return object.equals(Authorizer.ANYTHING)
                ? Authorizer.EVERYTHING
                : VisibleText.brief(object);
    }

    boolean isOpen() {
        return anyOf.isEmpty();
    }

    /// Whether responses contain data of the log or the server. The responses of an append do not.
    boolean revealsInAnswers() {
        return anyOf.contains(Action.CONSUME) || anyOf.contains(Action.INSPECT);
    }

    /// `produce to`, or `consume from or produce to`.
    String phrase() {
        return anyOf.stream().map(Action::phrase).collect(Collectors.joining(" or "));
    }

    /// `produce`, or `consume|produce`.
    String policyNames() {
        return anyOf.stream().map(Action::policyName).collect(Collectors.joining("|"));
    }
}
