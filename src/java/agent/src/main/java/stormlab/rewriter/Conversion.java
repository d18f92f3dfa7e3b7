package stormlab.rewriter;

import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Passes values of some instance methods through a static method. See {@code Conversion} in rewrite-classes.ts. */
final class Conversion {
    private final Pattern methods;
    private final String kind;
    private final Handle target;

    Conversion(Pattern methods, String kind, Handle target) {
        this.methods = methods;
        this.kind = kind;
        this.target = target;
    }

    /** Returns a visitor that converts the values of this method, or {@code next} if the method does not match. */
    MethodVisitor apply(MethodVisitor next, int access, String name, String descriptor) {
        boolean matches = ((access & Opcodes.ACC_STATIC) == 0 || kind.equals("loader"))
                && methods.matcher(name + ":" + descriptor).find();
        return matches ? new Converter(next, descriptor) : next;
    }

    /** Each value keeps its declared type, so the method's stack map frames stay valid. */
    private final class Converter extends MethodVisitor {
        private final Type converted = Type.getReturnType(target.getDesc());
        private final String descriptor;

        Converter(MethodVisitor next, String descriptor) {
            super(Opcodes.ASM9, next);
            this.descriptor = descriptor;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            int slot = 1;
            for (Type parameter : Type.getArgumentTypes(descriptor)) {
                if (kind.equals("parameter") && parameter.equals(converted)) {
                    super.visitVarInsn(Opcodes.ALOAD, slot);
                    callTarget();
                    super.visitVarInsn(Opcodes.ASTORE, slot);
                }
                slot += parameter.getSize();
            }
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            boolean isTest = opcode == Opcodes.INSTANCEOF || opcode == Opcodes.CHECKCAST;
            if (kind.equals("loader") && isTest && type.equals("java/net/URLClassLoader")) {
                callTarget();
            }
            if (kind.equals("cast") && opcode == Opcodes.CHECKCAST && type.equals(converted.getInternalName())) {
                callTarget();
            } else {
                super.visitTypeInsn(opcode, type);
            }
        }

        @Override
        public void visitInsn(int opcode) {
            if (kind.equals("result") && opcode == Opcodes.ARETURN) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                callTarget();
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMaxs(int stackSize, int localCount) {
            super.visitMaxs(stackSize + 1, localCount);
        }

        private void callTarget() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, target.getOwner(), target.getName(), target.getDesc(), false);
        }
    }
}
