package stormlab.progress;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import stormlab.bytecode.ClassFiles;

/** Hands each executor that starts to {@link ProgressFile}. None of Storm's hooks leads to a bolt. */
public final class ProgressAgent implements ClassFileTransformer {
    private static final String EXECUTOR = "org/apache/storm/executor/Executor";

    public static void premain(String args, Instrumentation instrumentation) {
        instrumentation.addTransformer(new ProgressAgent());
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] original) {
        return EXECUTOR.equals(name) ? ClassFiles.transform(original, ProgressAgent::adaptExecutor) : null;
    }

    private static byte[] adaptExecutor(byte[] bytes) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String method, String descriptor, String signature, String[] exceptions) {
                MethodVisitor code = super.visitMethod(access, method, descriptor, signature, exceptions);
                return method.equals("execute") ? prependCall(code) : code;
            }
        };
        new ClassReader(bytes).accept(visitor, 0);
        return writer.toByteArray();
    }

    private static MethodVisitor prependCall(MethodVisitor code) {
        return new MethodVisitor(Opcodes.ASM9, code) {
            @Override
            public void visitCode() {
                super.visitCode();
                visitVarInsn(Opcodes.ALOAD, 0);
                visitMethodInsn(
                        Opcodes.INVOKESTATIC, "stormlab/progress/ProgressFile", "add", "(L" + EXECUTOR + ";)V", false);
            }
        };
    }
}
