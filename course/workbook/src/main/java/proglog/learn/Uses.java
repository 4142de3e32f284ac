package proglog.learn;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The names that some code refers to, as far as the parser can tell. A type or field is `name`,
/// and a method or constructor with two arguments is `name/2`. Immutable.
///
/// @param direct those without a receiver, or whose receiver is plainly the code's own type
record Uses(Set<String> all, Set<String> direct) {

    private static final int MOST_ARGUMENTS = 16;

    /// @param type the simple name of the type that has the code
    static Uses in(List<? extends Tree> code, String type) {
        Finder finder = new Finder(type);
        finder.scan(code, 0);
        return new Uses(finder.all, finder.direct);
    }

    /// The calls of `method` with any number of arguments.
    static Set<String> anyCall(String method) {
        return IntStream.rangeClosed(0, MOST_ARGUMENTS)
                .mapToObj(count -> call(method, count))
                .collect(Collectors.toSet());
    }

    static String call(CharSequence method, int arguments) {
        return method + "/" + arguments;
    }

    private static final class Finder extends TreeScanner<Integer, Integer> {

        private final String type;
        private final Set<String> all = new HashSet<>();
        private final Set<String> direct = new HashSet<>();
        private final Set<String> variables = new HashSet<>();

        Finder(String type) {
            this.type = type;
        }

        @Override
        public Integer visitVariable(VariableTree variable, Integer depth) {
            variables.add(variable.getName().toString());
            return super.visitVariable(variable, depth);
        }

        @Override
        public Integer visitIdentifier(IdentifierTree identifier, Integer depth) {
            String name = identifier.getName().toString();
            add(name, !variables.contains(name));
            return depth;
        }

        @Override
        public Integer visitMemberSelect(MemberSelectTree select, Integer depth) {
            add(select.getIdentifier().toString(), isOwnType(select.getExpression()));
            return super.visitMemberSelect(select, depth);
        }

        @Override
        public Integer visitMethodInvocation(MethodInvocationTree call, Integer depth) {
            int count = call.getArguments().size();
            if (call.getMethodSelect() instanceof MemberSelectTree select) {
                add(call(select.getIdentifier(), count), isOwnType(select.getExpression()));
                scan(select.getExpression(), depth);
            } else if (call.getMethodSelect() instanceof IdentifierTree plain) {
                add(call(isOwnType(plain) ? type : plain.getName(), count), true);
            }
            scan(call.getTypeArguments(), depth);
            return scan(call.getArguments(), depth);
        }

        @Override
        public Integer visitNewClass(NewClassTree call, Integer depth) {
            add(call(MemberParser.erased(call.getIdentifier()), call.getArguments().size()), true);
            return super.visitNewClass(call, depth);
        }

        @Override
        public Integer visitMemberReference(MemberReferenceTree reference, Integer depth) {
            Tree receiver = reference.getQualifierExpression();
            boolean isNew = reference.getMode() == MemberReferenceTree.ReferenceMode.NEW;
            anyCall(isNew ? MemberParser.erased(receiver) : reference.getName().toString())
                    .forEach(call -> add(call, isOwnType(receiver)));
            return super.visitMemberReference(reference, depth);
        }

        private boolean isOwnType(Tree receiver) {
            return switch (receiver) {
                case IdentifierTree name ->
                        name.getName().contentEquals("this") || name.getName().contentEquals(type);
                case NewClassTree created -> isOwnType(created.getIdentifier());
                default -> false;
            };
        }

        private void add(String name, boolean isDirect) {
            all.add(name);
            if (isDirect) {
                direct.add(name);
            }
        }
    }
}
