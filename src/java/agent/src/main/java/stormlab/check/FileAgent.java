package stormlab.check;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;
import static stormlab.check.FileUse.CHANGE;
import static stormlab.check.FileUse.ENTRIES;
import static stormlab.check.FileUse.LIST;
import static stormlab.check.FileUse.LOOK;
import static stormlab.check.FileUse.MOVE;
import static stormlab.check.FileUse.NONE;
import static stormlab.check.FileUse.OPEN;
import static stormlab.check.FileUse.READ;
import static stormlab.check.FileUse.REMOVE;
import static stormlab.check.FileUse.STREAM;
import static stormlab.check.FileUse.WRITE;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.spi.FileSystemProvider;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;
import stormlab.bytecode.Methods;

/**
 * Instruments the JDK's file classes to call RedirectedFiles, so that libraries also use the overlay. See
 * docs/design/check.md.
 */
public final class FileAgent implements ClassFileTransformer {
    /** The classes that are still to be changed. The first rule that matches a method applies. */
    private final Map<Class<?>, List<Rule>> rules = new HashMap<>();

    private FileAgent() throws ClassNotFoundException {
        String open = "open\\(Ljava/lang/String;.*";
        add(FileInputStream.class, open, NONE, READ);
        add(FileOutputStream.class, open, NONE, OPEN);
        add(FileOutputStream.class, "write\\((I|\\[B|\\[BII)\\)V", WRITE);
        add(RandomAccessFile.class, open, NONE, OPEN);
        add(RandomAccessFile.class, "(write\\(|write(Bytes|Chars)\\(Ljava).*", WRITE);
        add(Class.forName("sun.nio.ch.FileChannelImpl"), "(write|truncate)\\(.*", WRITE);
        add(File.class, "(exists|isFile|isDirectory|length|lastModified|canRead|canWrite)\\(.*", LOOK);
        add(File.class, "delete\\(.*", REMOVE);
        add(File.class, "(createNewFile|mkdir|set\\w+)\\(.*", CHANGE);
        add(File.class, "renameTo\\(.*", REMOVE, MOVE);
        add(File.class, "(list|normalizedList)\\(\\).*", LIST);
        add(File.class, "createTempFile\\(.*File;\\).*", NONE, NONE, CHANGE);
        add(Files.class, "set\\w+\\(.*", CHANGE);
        Class<?> provider = FileSystems.getDefault().provider().getClass();
        for (Class<?> type = provider; type != FileSystemProvider.class; type = type.getSuperclass()) {
            addProvider(type);
        }
    }

    private void addProvider(Class<?> type) {
        String path = "\\(Ljava/nio/file/Path;.*";
        add(type, "new\\w+Channel" + path, NONE, OPEN);
        add(type, "implDelete" + path, NONE, REMOVE);
        add(type, "copy" + path, NONE, LOOK, MOVE);
        add(type, "move" + path, NONE, REMOVE, MOVE);
        add(type, "createDirectory" + path, NONE, CHANGE);
        add(type, "create\\w*Link" + path, NONE, CHANGE, REMOVE);
        add(type, "isSameFile" + path, NONE, LOOK, LOOK);
        add(type, "newDirectoryStream" + path, NONE, STREAM);
        add(
                type,
                "(checkAccess|exists|is\\w+|readAttributes\\w*|getFileAttributeView|getFileStore)" + path,
                NONE,
                LOOK);
    }

    /** The agent's entry point. Its argument is the check's folder. */
    public static void premain(String folder, Instrumentation instrumentation) throws Exception {
        RedirectedFiles.open(folder);
        FileAgent agent = new FileAgent();
        instrumentation.addTransformer(agent, true);
        instrumentation.retransformClasses(agent.rules.keySet().toArray(new Class<?>[0]));
        instrumentation.removeTransformer(agent);
        // The JVM ignores a transformer's exceptions, so verify that all rules were applied to protect the user's
        // files.
        if (!agent.rules.isEmpty()) {
            throw new IllegalStateException("storm-lab cannot adapt " + agent.rules.keySet());
        }
    }

    private void add(Class<?> type, String method, FileUse... uses) {
        rules.computeIfAbsent(type, key -> new ArrayList<>()).add(new Rule(method, uses));
    }

    @Override
    public byte[] transform(ClassLoader loader, String owner, Class<?> type, ProtectionDomain domain, byte[] given) {
        List<Rule> own = rules.get(type);
        // A class that is loaded during retransformation may be passed with another class's `type`.
        if (own == null || !Type.getInternalName(type).equals(owner)) {
            return null;
        }
        byte[] changed = applyRules(given, owner, own);
        rules.remove(type);
        return changed;
    }

    private static byte[] applyRules(byte[] bytes, String owner, List<Rule> own) {
        return Methods.adapt(bytes, (access, name, descriptor, next) -> {
            String variables = (access & ACC_STATIC) == 0 ? "(L" + owner + ";" + descriptor.substring(1) : descriptor;
            for (Rule rule : own) {
                if (rule.method.matcher(name + descriptor).matches()) {
                    return new Redirector(next, variables, rule.uses);
                }
            }
            return next;
        });
    }

    private static final class Rule {
        /** Matches a method's name with its descriptor. */
        final Pattern method;

        /** How the method uses its receiver (unless it is static), followed by how it uses its first parameters. */
        final FileUse[] uses;

        Rule(String method, FileUse[] uses) {
            this.method = Pattern.compile(method);
            this.uses = uses;
        }
    }

    /** Inserts the hook calls. The added code has no branches, so the method's stack map frames stay valid. */
    private static final class Redirector extends MethodVisitor {
        private final Type[] variables;
        private final Type result;
        private final FileUse[] uses;

        Redirector(MethodVisitor next, String descriptor, FileUse[] uses) {
            super(ASM9, next);
            this.variables = Type.getArgumentTypes(descriptor);
            this.result = Type.getReturnType(descriptor);
            this.uses = uses;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            for (int slot = 0; slot < uses.length; slot++) {
                FileUse use = uses[slot];
                if (use == NONE || use == LIST) {
                    continue;
                }
                visitVarInsn(ALOAD, slot);
                if (use == WRITE) {
                    visitFieldInsn(GETFIELD, variables[0].getInternalName(), "path", "Ljava/lang/String;");
                }
                ask(use, use == OPEN ? slot + 1 : slot);
                if (use == WRITE) {
                    visitInsn(POP);
                } else {
                    visitTypeInsn(CHECKCAST, variables[slot].getInternalName());
                    visitVarInsn(ASTORE, slot);
                }
            }
        }

        @Override
        public void visitInsn(int opcode) {
            FileUse use = uses[uses.length - 1];
            if (opcode == ARETURN && (use == LIST || use == STREAM)) {
                ask(use == LIST ? use : ENTRIES, variables.length - 1);
                visitTypeInsn(CHECKCAST, result.getInternalName());
            }
            super.visitInsn(opcode);
        }

        /**
         * Replaces the value on the stack with the hook's result. JDK classes can reach the hook only by reflection.
         */
        private void ask(FileUse use, int detailSlot) {
            // Generates RedirectedFiles.HOOKS.get(use).apply(value, detail).
            visitLdcInsn(RedirectedFiles.class.getName());
            visitInsn(ICONST_0);
            visitMethodInsn(
                    INVOKESTATIC, "java/lang/ClassLoader", "getSystemClassLoader", "()Ljava/lang/ClassLoader;", false);
            String forName = "(Ljava/lang/String;ZLjava/lang/ClassLoader;)Ljava/lang/Class;";
            visitMethodInsn(INVOKESTATIC, "java/lang/Class", "forName", forName, false);
            visitLdcInsn("HOOKS");
            visitMethodInsn(
                    INVOKEVIRTUAL,
                    "java/lang/Class",
                    "getField",
                    "(Ljava/lang/String;)Ljava/lang/reflect/Field;",
                    false);
            visitInsn(ACONST_NULL);
            visitMethodInsn(
                    INVOKEVIRTUAL, "java/lang/reflect/Field", "get", "(Ljava/lang/Object;)Ljava/lang/Object;", false);
            visitTypeInsn(CHECKCAST, "java/util/Map");
            visitLdcInsn(use.name());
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
