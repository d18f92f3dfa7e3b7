package stormlab.progress;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import stormlab.bytecode.Methods;

/** Passes each starting executor to {@link ProgressFile}, because none of Storm's hooks gives access to a bolt. */
public final class ProgressAgent implements ClassFileTransformer {
    private static final String EXECUTOR = "org/apache/storm/executor/Executor";

    public static void premain(String args, Instrumentation instrumentation) {
        instrumentation.addTransformer(new ProgressAgent());
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] original) {
        return EXECUTOR.equals(name) ? Methods.adapt(original, ProgressAgent::adaptExecutor) : null;
    }

    private static MethodVisitor adaptExecutor(int access, String name, String descriptor, MethodVisitor code) {
        return name.equals("execute") ? Methods.prepend(code, ProgressAgent::addExecutor) : code;
    }

    private static void addExecutor(MethodVisitor code) {
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC, "stormlab/progress/ProgressFile", "add", "(L" + EXECUTOR + ";)V", false);
    }
}
