package stormlab.bytecode;

import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

/** Transforms class files with ASM, even if their version is newer than Storm's ASM supports. */
public final class ClassFiles {
    /** The major version follows the magic number and the minor version. Source: JVM specification, 4.1. */
    private static final int MAJOR_VERSION_OFFSET = Integer.BYTES + Short.BYTES;

    private static final short JAVA_17 = 61;

    private ClassFiles() {}

    /**
     * Returns the changed class, with its original version. ASM refuses a version that it does not know, so
     * {@code change} gets a copy that claims Java 17 at most. That is safe because later versions added no
     * instructions.
     */
    public static byte[] transform(byte[] original, UnaryOperator<byte[]> change) {
        short version = ByteBuffer.wrap(original).getShort(MAJOR_VERSION_OFFSET);
        byte[] changed = change.apply(withVersion(original, (short) Math.min(version, JAVA_17)));
        return withVersion(changed, version);
    }

    private static byte[] withVersion(byte[] bytes, short version) {
        return ByteBuffer.wrap(bytes.clone())
                .putShort(MAJOR_VERSION_OFFSET, version)
                .array();
    }
}
