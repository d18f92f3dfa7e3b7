package stormlab.bytecode;

import static org.objectweb.asm.Opcodes.ASM9;

import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;

/** Changes single methods of a class, for the agents. */
public final class Methods {
    private Methods() {}

    /** Chooses how a method changes. */
    public interface Adapter {
        /**
         * Returns a visitor that writes to {@code code}. Return {@code code} itself to keep the body, or null to drop
         * it.
         */
        MethodVisitor adapt(int access, String name, String descriptor, MethodVisitor code);
    }

    /** Returns the changed class file. It computes the sizes of the stacks, but no frames. */
    public static byte[] adapt(byte[] original, Adapter adapter) {
        return ClassFiles.transform(original, bytes -> {
            ClassReader reader = new ClassReader(bytes);
            ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            ClassVisitor visitor = new ClassVisitor(ASM9, writer) {
                @Override
                public MethodVisitor visitMethod(
                        int access, String name, String descriptor, String signature, String[] exceptions) {
                    MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
                    return adapter.adapt(access, name, descriptor, code);
                }
            };
            reader.accept(visitor, 0);
            return writer.toByteArray();
        });
    }

    /** Inserts instructions at the start of a method. If they branch, they must include their own stack map frame. */
    public static MethodVisitor prepend(MethodVisitor code, Consumer<MethodVisitor> instructions) {
        return new MethodVisitor(ASM9, code) {
            @Override
            public void visitCode() {
                super.visitCode();
                instructions.accept(code);
            }
        };
    }
}
