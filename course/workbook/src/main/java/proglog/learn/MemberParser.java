package proglog.learn;

import com.sun.source.tree.AnnotatedTypeTree;
import com.sun.source.tree.ArrayTypeTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import proglog.learn.Member.Access;
import proglog.learn.Member.Kind;

/// Cuts a file without syntax errors into [Member]s. Each character belongs to exactly one of them.
/// For one thread only.
final class MemberParser {

    private static final Pattern REST_OF_LINE = Pattern.compile("[ \t]*(//.*)?\n");

    private final String code;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private int taken; // the code before this position belongs to a member

    MemberParser(String code, CompilationUnitTree unit, SourcePositions positions) {
        this.code = code;
        this.unit = unit;
        this.positions = positions;
    }

    Member file() {
        Draft file =
                new Draft(Kind.FILE, "", 0, unit.getPackage() == null ? 0 : end(unit.getPackage()));
        file.keys.add("package");
        unit.getImports().forEach(line -> file.members.add(imported(line)));
        addMembers(file, "", unit.getTypeDecls());
        return file.endingAt(code.length());
    }

    private void addMembers(Draft parent, String owner, List<? extends Tree> trees) {
        int blocks = 0;
        for (Tree tree : trees) {
            if (start(tree) < taken) { // in a header, or the b of `int a, b;`
                parent.trees.add(tree);
            } else if (tree instanceof ClassTree type) {
                parent.members.add(type(owner, type));
            } else if (tree instanceof MethodTree method) {
                parent.members.add(method(owner, method));
            } else if (tree instanceof VariableTree first) {
                parent.members.add(fields(owner, first, trees));
            } else if (tree instanceof BlockTree) {
                Draft block = new Draft(Kind.FIELD, owner, start(tree), end(tree));
                blocks++;
                block.keys.add("initializer " + blocks);
                block.trees.add(tree);
                parent.members.add(block.endingAt(taken));
            }
        }
    }

    private Member imported(ImportTree line) {
        Draft draft = new Draft(Kind.IMPORT, "", start(line), end(line));
        String name = erased(line.getQualifiedIdentifier());
        draft.shape = line.getQualifiedIdentifier().toString();
        draft.keys.add("import " + (line.isStatic() || name.equals("*") ? draft.shape : name));
        draft.names.add(name);
        if (line.isStatic()) {
            draft.names.addAll(Uses.anyCall(name));
        }
        draft.access = name.equals("*") ? Access.PACKAGE : Access.PRIVATE;
        return draft.endingAt(taken);
    }

    private Member type(String owner, ClassTree type) {
        String name = type.getSimpleName().toString();
        boolean isEnum = type.getKind() == Tree.Kind.ENUM;
        int brace = Tokens.after("{", code, start(type), end(type));
        int header = isEnum ? Tokens.after(";", code, brace, end(type) - 1) : brace;
        Draft draft = new Draft(isEnum ? Kind.ENUM : Kind.TYPE, owner, start(type), header);
        draft.keys.add("declaration of " + name);
        draft.names.add(name);
        draft.declare(type.getModifiers(), "");
        draft.trees.add(type.getModifiers());
        draft.trees.addAll(type.getTypeParameters());
        Optional.ofNullable(type.getExtendsClause()).ifPresent(draft.trees::add);
        draft.trees.addAll(type.getImplementsClause());
        draft.trees.addAll(type.getPermitsClause());
        addMembers(draft, owner.isEmpty() ? name : owner + "." + name, type.getMembers());
        return draft.endingAt(withRestOfLine(end(type)));
    }

    private Member method(String owner, MethodTree method) {
        boolean isConstructor = method.getReturnType() == null;
        Draft draft =
                new Draft(
                        isConstructor ? Kind.CONSTRUCTOR : Kind.METHOD,
                        owner,
                        start(method),
                        end(method));
        String name = isConstructor ? simpleName(owner) : method.getName().toString();
        List<String> types =
                method.getParameters().stream().map(one -> parameterType(one.getType())).toList();
        boolean isCompact =
                !types.isEmpty() && start(method.getParameters().getFirst()) < start(method);
        boolean isVariadic =
                !types.isEmpty()
                        && types.getLast().endsWith("[]")
                        && method.getParameters().getLast().toString().contains("...");
        draft.keys.add(isCompact ? name : name + "(" + String.join(", ", types) + ")");
        draft.names.addAll(isVariadic ? Uses.anyCall(name) : Set.of(Uses.call(name, types.size())));
        draft.declare(method.getModifiers(), isConstructor ? "" : erased(method.getReturnType()));
        draft.trees.add(method);
        draft.task = MethodFinder.task(method);
        draft.isBlank =
                method.getBody() != null
                        && Blank.isIn(code.substring(start(method.getBody()), end(method)));
        return draft.endingAt(taken);
    }

    private Member fields(String owner, VariableTree first, List<? extends Tree> siblings) {
        List<VariableTree> fields =
                siblings.stream()
                        .filter(one -> start(one) == start(first))
                        .map(VariableTree.class::cast)
                        .toList();
        boolean isConstant =
                first.getModifiers()
                        .getFlags()
                        .containsAll(Set.of(Modifier.STATIC, Modifier.FINAL));
        Draft draft =
                new Draft(
                        isConstant ? Kind.CONSTANT : Kind.FIELD,
                        owner,
                        start(first),
                        end(fields.getLast()));
        fields.forEach(field -> draft.keys.add(field.getName().toString()));
        draft.names.addAll(draft.keys);
        draft.declare(first.getModifiers(), erased(first.getType()));
        draft.trees.addAll(fields);
        return draft.endingAt(taken);
    }

    /// The simple name of a type, without its arguments and annotations.
    static String erased(Tree type) {
        return switch (type) {
            case ParameterizedTypeTree generic -> erased(generic.getType());
            case AnnotatedTypeTree annotated -> erased(annotated.getUnderlyingType());
            case ArrayTypeTree array -> erased(array.getType()) + "[]";
            case MemberSelectTree qualified -> qualified.getIdentifier().toString();
            default -> type.toString();
        };
    }

    // It keeps the outer type, because overloads take `RequestVote.Reply` and
    // `AppendEntries.Reply`.
    private static String parameterType(Tree type) {
        return type instanceof MemberSelectTree nested
                        && Character.isUpperCase(erased(nested.getExpression()).charAt(0))
                ? erased(nested.getExpression()) + "." + nested.getIdentifier()
                : erased(type);
    }

    private static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    private int withRestOfLine(int end) {
        Matcher rest = REST_OF_LINE.matcher(code).region(end, code.length());
        return rest.lookingAt() ? rest.end() : end;
    }

    private Member.Text take(int end) {
        int start = taken;
        taken = Math.max(start, end);
        return new Member.Text(
                code.substring(start, taken), (int) unit.getLineMap().getLineNumber(start));
    }

    private int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    private int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }

    /// A member whose text has been taken, and whose other properties are being collected.
    private final class Draft {
        final Kind kind;
        final String owner;
        final String fingerprint;
        final Member.Text text;
        final List<String> keys = new ArrayList<>();
        final Set<String> names = new HashSet<>();
        final List<Tree> trees = new ArrayList<>();
        final List<Member> members = new ArrayList<>();
        Access access = Access.PACKAGE;
        String shape = "";
        Optional<TaskId> task = Optional.empty();
        boolean isBlank;

        Draft(Kind kind, String owner, int start, int end) {
            this.kind = kind;
            this.owner = owner;
            this.fingerprint =
                    Fingerprints.hash(
                            owner + " " + Tokens.normalized(code, start, Math.max(start, end)));
            this.text = take(withRestOfLine(end));
        }

        void declare(ModifiersTree modifiers, String type) {
            for (Modifier flag : modifiers.getFlags()) {
                if (flag == Modifier.PRIVATE
                        || flag == Modifier.PROTECTED
                        || flag == Modifier.PUBLIC) {
                    access = Access.valueOf(flag.name());
                }
            }
            shape = modifiers.getFlags().contains(Modifier.STATIC) ? "static " + type : type;
        }

        Member endingAt(int end) {
            return new Member(
                    kind,
                    owner,
                    keys,
                    names,
                    access,
                    shape,
                    task,
                    isBlank,
                    fingerprint,
                    Uses.in(trees, simpleName(owner)),
                    text,
                    members,
                    take(end));
        }
    }
}
