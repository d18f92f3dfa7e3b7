import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Changes classes with ASM: it replaces names, redirects calls, adds interfaces and removes methods. rewrite-classes.ts has the rules,
 * and the form of both files that the arguments name.
 */
public final class StormLabRewriter {
    /** Where a class file has its major version, and that of Java 17. */
    private static final int VERSION_AT = 6;
    private static final short KNOWN_VERSION = 61;

    /** These are static, since ASM's reader reads names before the constructor of a subclass runs. */
    private static final Map<Pattern, String> REPLACEMENTS = new LinkedHashMap<>();
    private static final Map<String, String> REPLACED = new HashMap<>();
    private static final Map<String, Handle> REDIRECTS = new HashMap<>();
    private static final Map<String, String> INTERFACES = new HashMap<>();
    private static final Set<String> REMOVALS = new HashSet<>();

    public static void main(String[] args) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(new FileInputStream(args[0])));
             DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(args[1])))) {
            for (int jobs = in.readInt(); jobs > 0; jobs--) {
                readRules(in);
                for (int classes = in.readInt(); classes > 0; classes--) {
                    byte[] bytes = rewrite(readBytes(in));
                    out.writeInt(bytes.length);
                    out.write(bytes);
                }
            }
        }
    }

    private static void readRules(DataInputStream in) throws IOException {
        REPLACEMENTS.clear();
        REPLACED.clear();
        REDIRECTS.clear();
        INTERFACES.clear();
        REMOVALS.clear();
        for (int count = in.readInt(); count > 0; count--) REPLACEMENTS.put(Pattern.compile(readText(in)), readText(in));
        for (int count = in.readInt(); count > 0; count--) {
            REDIRECTS.put(readText(in), new Handle(Opcodes.H_INVOKESTATIC, readText(in), readText(in), readText(in), false));
        }
        for (int count = in.readInt(); count > 0; count--) INTERFACES.put(readText(in), readText(in));
        for (int count = in.readInt(); count > 0; count--) REMOVALS.add(readText(in));
    }

    /** ASM refuses the classes of a Java that is newer than itself, so it is told an older version. No instruction is new since. */
    private static byte[] rewrite(byte[] bytes) {
        short version = ByteBuffer.wrap(bytes).getShort(VERSION_AT);
        ByteBuffer.wrap(bytes).putShort(VERSION_AT, (short) Math.min(version, KNOWN_VERSION));
        ClassWriter writer = new ClassWriter(0);
        new RenamingReader(bytes).accept(new ClassVisitor(Opcodes.ASM9, writer) {
            private String owner;

            @Override
            public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
                owner = name;
                if (INTERFACES.containsKey(name)) {
                    interfaces = Arrays.copyOf(interfaces, interfaces.length + 1);
                    interfaces[interfaces.length - 1] = INTERFACES.get(name);
                }
                super.visit(version, access, name, signature, parent, interfaces);
            }

            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
                if (REMOVALS.contains(owner + "." + name + ":" + descriptor)) return null;
                return new Redirector(super.visitMethod(access, name, descriptor, signature, exceptions));
            }
        }, 0);
        return ByteBuffer.wrap(writer.toByteArray()).putShort(VERSION_AT, version).array();
    }

    /** Every name, descriptor, signature and string of a class passes through readUTF8. */
    private static final class RenamingReader extends ClassReader {
        RenamingReader(byte[] bytes) {
            super(bytes);
        }

        @Override
        public String readUTF8(int offset, char[] buffer) {
            String text = super.readUTF8(offset, buffer);
            return text == null ? null : REPLACED.computeIfAbsent(text, RenamingReader::replace);
        }

        private static String replace(String text) {
            for (Map.Entry<Pattern, String> rule : REPLACEMENTS.entrySet()) text = rule.getKey().matcher(text).replaceAll(rule.getValue());
            return text;
        }
    }

    /** A redirected call has the same effect on the stack, so the method's frames stay true. */
    private static final class Redirector extends MethodVisitor {
        Redirector(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            Handle target = find(owner, name, descriptor);
            if (target != null && name.equals("<init>")) {
                super.visitMethodInsn(opcode, owner, name, target.getDesc(), false);
            } else if (target != null && opcode != Opcodes.INVOKESPECIAL) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, target.getOwner(), target.getName(), target.getDesc(), false);
            } else {
                // A call through `super` stays, too. It must not reach the subclass again.
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            Handle target = opcode == Opcodes.CHECKCAST ? find(type, "", "") : null;
            if (target == null) super.visitTypeInsn(opcode, type);
            else super.visitMethodInsn(Opcodes.INVOKESTATIC, target.getOwner(), target.getName(), target.getDesc(), false);
        }

        /** A method reference such as `Utils::getInt` is a handle among these arguments. */
        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... args) {
            for (int i = 0; i < args.length; i++) {
                if (!(args[i] instanceof Handle)) continue;
                Handle call = (Handle) args[i];
                Handle target = find(call.getOwner(), call.getName(), call.getDesc());
                boolean isSpecial = call.getTag() == Opcodes.H_INVOKESPECIAL || call.getTag() == Opcodes.H_NEWINVOKESPECIAL;
                if (target != null && !isSpecial) args[i] = target;
            }
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap, args);
        }

        private static Handle find(String owner, String name, String descriptor) {
            return REDIRECTS.get(owner + "." + name + ":" + descriptor);
        }
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }
}
