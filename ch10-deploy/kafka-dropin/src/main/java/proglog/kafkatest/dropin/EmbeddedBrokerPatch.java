package proglog.kafkatest.dropin;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/// Changes one of Spring's two classes of embedded brokers, with the ASM that Spring brings.
///
/// Some methods are replaced by a call of [EmbeddedBrokers]. Those that add topics only test
/// whether Kafka's server is there, and find the test broker instead. Any other method fails where
/// it would use Kafka's server. For one class.
final class EmbeddedBrokerPatch extends ClassVisitor {

    private static final String HOOKS = Type.getInternalName(EmbeddedBrokers.class);
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final Set<String> SERVER =
            Set.of("cluster", "zookeeper", "zooKeeperClient", "zkConnect", "kafkaServers");

    private final Map<String, String> hooks; // by the methods that they replace
    private final Set<String> missing;

    private EmbeddedBrokerPatch(ClassWriter result, Map<String, String> hooks, String server) {
        super(SpringAsmInfo.ASM_VERSION, result);
        this.hooks = hooks;
        this.missing = new HashSet<>(hooks.keySet());
        missing.addAll(EmbeddedBrokers.FIELDS);
        missing.add(server);
    }

    static byte[] ofKraft(byte[] code) {
        return apply(
                code,
                "cluster",
                Map.of(
                        "afterPropertiesSet", "startKraft",
                        "destroy", "stopKraft",
                        "getBrokersAsString", "address"));
    }

    static byte[] ofZooKeeper(byte[] code) {
        return apply(
                code,
                "zookeeper",
                Map.of(
                        "afterPropertiesSet", "startZooKeeper",
                        "destroy", "stopZooKeeper",
                        "getBrokerAddress", "brokerAddress",
                        "bounce", "kill",
                        "restart", "restart"));
    }

    private static byte[] apply(byte[] code, String server, Map<String, String> hooks) {
        ClassWriter result = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        var patch = new EmbeddedBrokerPatch(result, hooks, server);
        new ClassReader(code).accept(patch, 0);
        if (!patch.missing.isEmpty()) {
            throw new IllegalArgumentException("it lacks " + new TreeSet<>(patch.missing));
        }
        return result.toByteArray();
    }

    @Override
    public FieldVisitor visitField(
            int access,
            String name,
            String type,
            @Nullable String signature,
            @Nullable Object value) {
        missing.remove(name);
        return super.visitField(access, name, type, signature, value);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access,
            String name,
            String type,
            @Nullable String signature,
            String @Nullable [] thrown) {
        MethodVisitor result = super.visitMethod(access, name, type, signature, thrown);
        String hook = hooks.get(name);
        if (hook == null) {
            return new WithoutServer(result, name);
        }
        missing.remove(name);
        Type returned = Type.getReturnType(type);
        boolean isVoid = returned.getSort() == Type.VOID;
        result.visitCode();
        result.visitVarInsn(Opcodes.ALOAD, 0);
        call(result, hook, OBJECT, isVoid ? "V" : OBJECT);
        if (!isVoid) {
            result.visitTypeInsn(Opcodes.CHECKCAST, returned.getInternalName());
        }
        result.visitInsn(returned.getOpcode(Opcodes.IRETURN));
        result.visitMaxs(0, 0);
        result.visitEnd();
        return null; // which skips the method's own code
    }

    private static void call(MethodVisitor code, String hook, String takes, String returns) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, "(" + takes + ")" + returns, false);
    }

    private static final class WithoutServer extends MethodVisitor {

        private final String method;

        WithoutServer(MethodVisitor result, String method) {
            super(SpringAsmInfo.ASM_VERSION, result);
            this.method = method;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String type) {
            boolean readsServer = opcode == Opcodes.GETFIELD && SERVER.contains(name);
            if (readsServer && method.startsWith("addTopics")) {
                call(this, "brokerOrNull", OBJECT, OBJECT);
                return;
            } else if (readsServer) {
                visitLdcInsn(method);
                call(this, "reject", OBJECT, "V");
            }
            super.visitFieldInsn(opcode, owner, name, type);
        }
    }
}
