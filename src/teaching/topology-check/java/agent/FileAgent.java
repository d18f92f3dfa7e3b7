package stormlab.check;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.spi.FileSystemProvider;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Lets Java's own classes for files ask RedirectedFiles first. So the calls of libraries reach the overlay, too. See decision 123. */
public final class FileAgent implements ClassFileTransformer, Opcodes {
    /** Where a class file has its major version, and that of Java 17. ASM refuses a newer one than it knows. */
    private static final int VERSION_AT = 6;
    private static final short KNOWN_VERSION = 61;

    /** A rule has a pattern for a method with its descriptor, and then the use of each of its first variables. "-" is none. */
    private final Map<Class<?>, String[]> rules = new HashMap<>();

    private FileAgent() throws ClassNotFoundException {
        String open = "open\\(Ljava/lang/String;.*";
        add(FileInputStream.class, open + " - read");
        add(FileOutputStream.class, open + " - open", "write\\((I|\\[B|\\[BII)\\)V write");
        add(RandomAccessFile.class, open + " - open", "(write\\(|write(Bytes|Chars)\\(Ljava).* write");
        add(Class.forName("sun.nio.ch.FileChannelImpl"), "(write|truncate)\\(.* write");
        add(File.class, "(exists|isFile|isDirectory|length|lastModified|canRead|canWrite)\\(.* look", "delete\\(.* remove",
            "(createNewFile|mkdir|set\\w+)\\(.* change", "renameTo\\(.* remove move", "(list|normalizedList)\\(\\).* list",
            "createTempFile\\(.*File;\\).* - - change");
        add(Files.class, "set\\w+\\(.* change");
        String path = "\\(Ljava/nio/file/Path;.* - ";
        for (Class<?> type = FileSystems.getDefault().provider().getClass(); type != FileSystemProvider.class; type = type.getSuperclass())
            add(type, "new\\w+Channel" + path + "open", "implDelete" + path + "remove", "copy" + path + "look move",
                "move" + path + "remove move", "createDirectory" + path + "change", "create\\w*Link" + path + "change remove",
                "isSameFile" + path + "look look", "newDirectoryStream" + path + "stream",
                "(checkAccess|exists|is\\w+|readAttributes\\w*|getFileAttributeView|getFileStore)" + path + "look");
    }

    /** `folder`: that of the check. */
    public static void premain(String folder, Instrumentation instrumentation) throws Exception {
        RedirectedFiles.open(folder);
        FileAgent agent = new FileAgent();
        instrumentation.addTransformer(agent, true);
        instrumentation.retransformClasses(agent.rules.keySet().toArray(new Class<?>[0]));
        instrumentation.removeTransformer(agent);
        // Java ignores the exception of a transformer, and the user's files would be unprotected.
        if (!agent.rules.isEmpty()) throw new IllegalStateException("storm-lab cannot adapt " + agent.rules.keySet());
    }

    private void add(Class<?> type, String... own) {
        rules.put(type, own);
    }

    @Override
    public byte[] transform(ClassLoader loader, String owner, Class<?> type, ProtectionDomain domain, byte[] given) {
        String[] own = rules.get(type);
        // A class that is loaded meanwhile may come with the `type` of another.
        if (own == null || !Type.getInternalName(type).equals(owner)) return null;
        short version = ByteBuffer.wrap(given).getShort(VERSION_AT);
        byte[] bytes = ByteBuffer.wrap(given.clone()).putShort(VERSION_AT, (short) Math.min(version, KNOWN_VERSION)).array();
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ClassVisitor(ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
                String variables = (access & ACC_STATIC) == 0 ? "(L" + owner + ";" + descriptor.substring(1) : descriptor;
                for (String rule : own) {
                    String[] words = rule.split(" ");
                    if ((name + descriptor).matches(words[0])) return new Redirector(next, variables, words);
                }
                return next;
            }
        }, 0);
        byte[] changed = ByteBuffer.wrap(writer.toByteArray()).putShort(VERSION_AT, version).array();
        rules.remove(type);
        return changed;
    }

    /** The added code has no branch, so the method's frames stay true. */
    private static final class Redirector extends MethodVisitor {
        private final Type[] variables;
        private final Type result;
        private final String[] rule;

        Redirector(MethodVisitor next, String descriptor, String[] rule) {
            super(ASM9, next);
            this.variables = Type.getArgumentTypes(descriptor);
            this.result = Type.getReturnType(descriptor);
            this.rule = rule;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            for (int slot = 0; slot + 1 < rule.length; slot++) {
                String use = rule[slot + 1];
                if (use.equals("-") || use.equals("list")) continue;
                visitVarInsn(ALOAD, slot);
                if (use.equals("write")) visitFieldInsn(GETFIELD, variables[0].getInternalName(), "path", "Ljava/lang/String;");
                ask(use, use.equals("open") ? slot + 1 : slot);
                if (use.equals("write")) visitInsn(POP);
                else {
                    visitTypeInsn(CHECKCAST, variables[slot].getInternalName());
                    visitVarInsn(ASTORE, slot);
                }
            }
        }

        @Override
        public void visitInsn(int opcode) {
            String use = rule[rule.length - 1];
            if (opcode == ARETURN && (use.equals("list") || use.equals("stream"))) {
                ask(use.equals("list") ? use : "entries", variables.length - 1);
                visitTypeInsn(CHECKCAST, result.getInternalName());
            }
            super.visitInsn(opcode);
        }

        /** Replaces the value on the stack by the hook's answer. Java's own classes can reach the hook only by reflection. */
        private void ask(String use, int detailSlot) {
            visitLdcInsn(RedirectedFiles.class.getName());
            visitInsn(ICONST_0);
            visitMethodInsn(INVOKESTATIC, "java/lang/ClassLoader", "getSystemClassLoader", "()Ljava/lang/ClassLoader;", false);
            String forName = "(Ljava/lang/String;ZLjava/lang/ClassLoader;)Ljava/lang/Class;";
            visitMethodInsn(INVOKESTATIC, "java/lang/Class", "forName", forName, false);
            visitLdcInsn("HOOKS");
            visitMethodInsn(INVOKEVIRTUAL, "java/lang/Class", "getField", "(Ljava/lang/String;)Ljava/lang/reflect/Field;", false);
            visitInsn(ACONST_NULL);
            visitMethodInsn(INVOKEVIRTUAL, "java/lang/reflect/Field", "get", "(Ljava/lang/Object;)Ljava/lang/Object;", false);
            visitTypeInsn(CHECKCAST, "java/util/Map");
            visitLdcInsn(use);
            visitMethodInsn(INVOKEINTERFACE, "java/util/Map", "get", "(Ljava/lang/Object;)Ljava/lang/Object;", true);
            visitTypeInsn(CHECKCAST, "java/util/function/BiFunction");
            visitInsn(SWAP);
            Type detail = variables[detailSlot];
            visitVarInsn(detail.getOpcode(ILOAD), detailSlot);
            if (detail.getSort() != Type.OBJECT) {
                String box = detail.getSort() == Type.BOOLEAN ? "java/lang/Boolean" : "java/lang/Integer";
                visitMethodInsn(INVOKESTATIC, box, "valueOf", "(" + detail.getDescriptor() + ")L" + box + ";", false);
            }
            String apply = "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;";
            visitMethodInsn(INVOKEINTERFACE, "java/util/function/BiFunction", "apply", apply, true);
        }
    }
}
