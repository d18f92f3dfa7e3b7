package stormlab.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Tests the instructions that the agent inserts into the classes of libraries. */
class ServicesAgentTest {
    private static final String DESCRIPTOR = "(Ljava/lang/Object;)Ljava/lang/String;";

    @Test
    void classesCompiledForOldJavaCanCallAHook() throws ReflectiveOperationException {
        for (int version : new int[] {Opcodes.V1_5, Opcodes.V1_6, Opcodes.V1_8}) {
            assertEquals(
                    "7", defineCaller(version).getMethod("call", Object.class).invoke(null, 7));
        }
    }

    private static Class<?> defineCaller(int version) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(version, Opcodes.ACC_PUBLIC, "Caller", null, "java/lang/Object", null);
        MethodVisitor code =
                writer.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "call", DESCRIPTOR, null, null);
        ServicesAgent.callHook(code, "java/lang/String", "valueOf", DESCRIPTOR, 0);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        byte[] bytes = writer.toByteArray();
        return new ClassLoader() {
            Class<?> define() {
                return defineClass("Caller", bytes, 0, bytes.length);
            }
        }.define();
    }
}
