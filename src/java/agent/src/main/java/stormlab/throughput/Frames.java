package stormlab.throughput;

import java.util.Arrays;
import java.util.List;
import org.apache.storm.messaging.TaskMessage;

/**
 * The bytes between two workers: for each message, two for its task, four for its length, and then its content. Source:
 * MessageBatch and MessageDecoder of Storm 2.8.
 */
final class Frames {
    /** The size of the buffers on both sides. For more bytes at once, Netty's overhead hardly matters. */
    static final int BYTES_MAX = 128 * 1024;

    private static final int CODE_BYTES = Short.BYTES;
    private static final int HEADER_BYTES = CODE_BYTES + Integer.BYTES;

    /** It stands in the place of a task, and has no length. */
    private static final int END_OF_BATCH = -201;

    private Frames() {}

    /** Returns the number of bytes, or -1 if Storm's encoder has to deal with these messages. */
    static int encode(List<TaskMessage> messages, byte[] bytes) {
        int end = 0;
        for (int i = 0; i < messages.size(); i++) {
            TaskMessage message = messages.get(i);
            byte[] content = message.message();
            if (content.length > bytes.length - end - HEADER_BYTES - CODE_BYTES || message.task() > Short.MAX_VALUE) {
                return -1;
            }
            putShort(bytes, end, message.task());
            putShort(bytes, end + CODE_BYTES, content.length >> Short.SIZE);
            putShort(bytes, end + CODE_BYTES + Short.BYTES, content.length);
            System.arraycopy(content, 0, bytes, end + HEADER_BYTES, content.length);
            end += HEADER_BYTES + content.length;
        }
        putShort(bytes, end, END_OF_BATCH);
        return end + CODE_BYTES;
    }

    /** Adds the messages before {@code end}, up to an incomplete or unusual one. Returns the number of their bytes. */
    static int decode(byte[] bytes, int end, List<TaskMessage> messages) {
        int start = 0;
        while (end - start >= CODE_BYTES) {
            int task = getShort(bytes, start);
            if (task == END_OF_BATCH) {
                start += CODE_BYTES;
                continue;
            }
            int content = start + HEADER_BYTES;
            int length = task < 0 || content > end ? 0 : getLength(bytes, start);
            if (length <= 0 || length > end - content) {
                break;
            }
            start = content + length;
            messages.add(new TaskMessage(task, Arrays.copyOfRange(bytes, content, start)));
        }
        return start;
    }

    /** Returns true if the bytes begin with a control message, or with a message that is empty or too large. */
    static boolean isUnusual(byte[] bytes, int end) {
        if (end >= CODE_BYTES && getShort(bytes, 0) < 0) {
            return true;
        }
        return end >= HEADER_BYTES && (getLength(bytes, 0) <= 0 || getLength(bytes, 0) > bytes.length - HEADER_BYTES);
    }

    private static int getLength(byte[] bytes, int start) {
        return getShort(bytes, start + CODE_BYTES) << Short.SIZE
                | getShort(bytes, start + CODE_BYTES + Short.BYTES) & 0xffff;
    }

    private static int getShort(byte[] bytes, int index) {
        return bytes[index] << Byte.SIZE | bytes[index + 1] & 0xff;
    }

    private static void putShort(byte[] bytes, int index, int value) {
        bytes[index] = (byte) (value >> Byte.SIZE);
        bytes[index + 1] = (byte) value;
    }
}
