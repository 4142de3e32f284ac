package proglog.learn;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The unit of a [Merge]: a declaration in a Java file, or the file itself. Immutable.
///
/// @param owner the type that declares it, such as `Outer.Inner`; empty at the top of a file
/// @param keys what identifies it in its owner, such as `add(int, int)`; `int a, b;` has two
/// @param names how code refers to it, in the form of [Uses]
/// @param shape what compiled callers rely on besides the key: `static`, and its type
/// @param fingerprint a hash of its owner and its tokens
/// @param text of a type, only the header with the record components or enum constants
/// @param closing what follows the last of its `members`
record Member(
        Kind kind,
        String owner,
        List<String> keys,
        Set<String> names,
        Access access,
        String shape,
        Optional<TaskId> task,
        boolean isBlank,
        String fingerprint,
        Uses uses,
        Text text,
        List<Member> members,
        Text closing) {

    /// An initializer block is a `FIELD`, because both run in the order of the file.
    enum Kind {
        FILE,
        IMPORT,
        TYPE,
        ENUM,
        CONSTANT,
        FIELD,
        CONSTRUCTOR,
        METHOD
    }

    /// From the narrowest to the widest.
    enum Access {
        PRIVATE,
        PACKAGE,
        PROTECTED,
        PUBLIC
    }

    /// A part of a file, with the comments and empty lines before it.
    ///
    /// @param line where it begins, counted from 1
    record Text(String code, int line) {}

    boolean hasMembers() {
        return kind == Kind.FILE || kind == Kind.TYPE || kind == Kind.ENUM;
    }

    /// Itself and its members, at any depth.
    Stream<Member> all() {
        return Stream.concat(Stream.of(this), members.stream().flatMap(Member::all));
    }

    /// Whether `other` declares the same thing, perhaps in another version of the file.
    boolean matches(Member other) {
        return owner.equals(other.owner) && !Collections.disjoint(keys, other.keys);
    }

    /// Whether only the types of a call's arguments could tell it from `other`.
    boolean resembles(Member other) {
        return owner.equals(other.owner) && !Collections.disjoint(names, other.names);
    }

    /// Its direct member that matches `other`.
    Optional<Member> find(Member other) {
        return members.stream().filter(other::matches).findFirst();
    }

    /// Whether `user` seems to refer to it. Without types, `list.size()` could mean any `size()`,
    /// so such a call does not count for a private member of a top-level type.
    boolean isUsedBy(Member user) {
        boolean isLocal = access == Access.PRIVATE && !owner.contains(".");
        return isAmong(isLocal ? user.uses.direct() : user.uses.all());
    }

    boolean isAmong(Set<String> used) {
        return !Collections.disjoint(names, used);
    }

    /// How a message names it: `Calc.add(int, int)`.
    String called() {
        return owner.isEmpty() || hasMembers() ? keys.getFirst() : owner + "." + keys.getFirst();
    }
}
