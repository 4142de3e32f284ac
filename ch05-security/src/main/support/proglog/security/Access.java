package proglog.security;

import java.util.List;
import java.util.stream.Collectors;

/// The actions of which a caller needs one to call a method. Without any, the method is open.
record Access(List<Action> anyOf) {

    boolean isOpen() {
        return anyOf.isEmpty();
    }

    /// Whether answers contain data of the log or the server. The answers of an append do not.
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
