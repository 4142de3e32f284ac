package proglog.learn;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javax.lang.model.element.Modifier;

/// Collects the methods with a body of one file, and the calls in it. For one thread only.
final class MethodFinder extends TreeScanner<Integer, Integer> {

    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final Deque<String> types = new ArrayDeque<>();
    private final List<Method> found = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();

    MethodFinder(CompilationUnitTree unit, Trees trees) {
        this.unit = unit;
        this.positions = trees.getSourcePositions();
    }

    List<Method> found() {
        return List.copyOf(found);
    }

    List<Call> calls() {
        return List.copyOf(calls);
    }

    @Override
    public Integer visitMethodInvocation(MethodInvocationTree call, Integer depth) {
        String name =
                switch (call.getMethodSelect()) {
                    case IdentifierTree plain -> plain.getName().toString();
                    case MemberSelectTree member -> member.getIdentifier().toString();
                    default -> "";
                };
        calls.add(new Call(name, OptionalInt.of(call.getArguments().size())));
        return super.visitMethodInvocation(call, depth);
    }

    @Override
    public Integer visitMemberReference(MemberReferenceTree reference, Integer depth) {
        calls.add(new Call(reference.getName().toString(), OptionalInt.empty()));
        return super.visitMemberReference(reference, depth);
    }

    @Override
    public Integer visitClass(ClassTree type, Integer depth) {
        types.addLast(type.getSimpleName().toString());
        Integer all = super.visitClass(type, depth);
        types.removeLast();
        return all;
    }

    @Override
    public Integer visitMethod(MethodTree method, Integer depth) {
        if (method.getBody() != null && positions.getEndPosition(unit, method) > 0) {
            found.add(
                    new Method(
                            String.join(".", types),
                            method.getName().toString(),
                            method.getParameters().stream()
                                    .map(parameter -> parameter.getType().toString())
                                    .toList(),
                            method.getParameters().stream()
                                    .map(parameter -> parameter.getName().toString())
                                    .toList(),
                            method.getModifiers().getFlags().contains(Modifier.PRIVATE),
                            task(method),
                            (int) positions.getStartPosition(unit, method),
                            (int) positions.getStartPosition(unit, method.getBody()),
                            (int) positions.getEndPosition(unit, method.getBody())));
        }
        return super.visitMethod(method, depth);
    }

    static Optional<TaskId> task(MethodTree method) {
        for (AnnotationTree annotation : method.getModifiers().getAnnotations()) {
            if (annotation.getAnnotationType().toString().equals("Task")) {
                return annotation.getArguments().stream()
                        .findFirst()
                        .flatMap(MethodFinder::literal)
                        .flatMap(TaskId::parse);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> literal(ExpressionTree argument) {
        return switch (argument) {
            case AssignmentTree named -> literal(named.getExpression());
            case LiteralTree literal -> Optional.of(String.valueOf(literal.getValue()));
            default -> Optional.empty();
        };
    }
}
