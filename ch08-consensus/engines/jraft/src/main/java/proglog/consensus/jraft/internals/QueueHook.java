package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.util.DisruptorBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets the thread that starts a JRaft node change each of the node's queues before JRaft builds
/// it. Thread-safe.
///
/// JRaft builds a queue and starts its thread in one private method, and takes neither a factory
/// nor an option. So this class defines JRaft's `DisruptorBuilder` before JRaft loads it, from
/// JRaft's own class file, with one more field and one more statement:
///
/// ```text
///   public static Consumer hook;
///   public Disruptor build() { hook.accept(this); … }
/// ```
public final class QueueHook {

    private static final Logger logger = LoggerFactory.getLogger(QueueHook.class);
    private static final String BUILDER = "com.alipay.sofa.jraft.util.DisruptorBuilder";
    private static final String FIELD = "hook";
    private static final ClassDesc CONSUMER = ClassDesc.of(Consumer.class.getName());
    private static final ScopedValue<Consumer<DisruptorBuilder<?>>> CHANGE =
            ScopedValue.newInstance();

    static {
        String file = BUILDER.replace('.', '/') + ".class";
        try (InputStream original = QueueHook.class.getResourceAsStream("/" + file)) {
            byte[] changed = withHook(Objects.requireNonNull(original, file).readAllBytes());
            PrivateMember.define(changed, FIELD, (Consumer<Object>) QueueHook::onBuild);
        } catch (IOException | LinkageError failure) { // other code has used JRaft before
            logger.warn("each replica keeps five threads of JRaft: {}", failure.toString());
        }
    }

    private QueueHook() {}

    /// Installs the hook, once; before JRaft starts its first node.
    public static void install() {}

    /// Passes each queue that the code run by the result builds to `change` first.
    static ScopedValue.Carrier with(Consumer<DisruptorBuilder<?>> change) {
        return ScopedValue.where(CHANGE, change);
    }

    private static void onBuild(Object builder) {
        if (CHANGE.isBound()) {
            CHANGE.get().accept((DisruptorBuilder<?>) builder);
        }
    }

    private static byte[] withHook(byte[] original) {
        int flags = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_VOLATILE;
        ClassTransform call =
                ClassTransform.transformingMethodBodies(
                        method -> method.methodName().equalsString("build"), new CallFirst());
        ClassTransform field =
                ClassTransform.endHandler(type -> type.withField(FIELD, CONSUMER, flags));
        return ClassFile.of().transformClass(ClassFile.of().parse(original), call.andThen(field));
    }

    private static final class CallFirst implements CodeTransform {

        @Override
        public void atStart(CodeBuilder code) {
            var accept = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);
            code.getstatic(ClassDesc.of(BUILDER), FIELD, CONSUMER)
                    .aload(0)
                    .invokeinterface(CONSUMER, "accept", accept);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement original) {
            code.with(original);
        }
    }
}
