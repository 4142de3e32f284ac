package proglog.security;

/// What one line of a policy allows or denies to one subject. Immutable.
///
/// @param object a name, or a pattern such as `logs/shop-*`
public record AclEntry(Subject subject, String object, Action action, boolean isAllowed) {}
