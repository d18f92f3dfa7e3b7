package stormlab.waits;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.storm.trident.topology.state.TransactionalState;

/**
 * One task's znodes, which java-windows.ts reads too. {@code saved-TASK} names the pieces of the saved windows, and is
 * written last. {@code open-TASK} exists while a deactivated task still has tuples to ack.
 */
final class WindowStore {
    /** Half of ZooKeeper's default limit for a znode. */
    private static final int PIECE_CHARS = 512 * 1024;

    private final TransactionalState znodes;
    private final String savedName;
    private final String openName;
    private final String piecePrefix;

    WindowStore(Map<String, Object> conf, String path, int taskIndex) {
        znodes = TransactionalState.newUserState(conf, path);
        savedName = "saved-" + taskIndex;
        openName = "open-" + taskIndex;
        piecePrefix = "piece-" + taskIndex + "-";
    }

    /** Returns null if nothing is saved. */
    byte[] read() {
        Map<?, ?> header = (Map<?, ?>) znodes.getData(savedName);
        if (header == null) {
            return null;
        }
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < ((Number) header.get("pieces")).intValue(); index++) {
            text.append(znodes.getData(header.get("prefix") + "-" + index));
        }
        return Base64.getUrlDecoder().decode(text.toString());
    }

    /** {@code tuples} is the number of tuples that would be lost without these bytes. {@code window} is their conf. */
    void write(byte[] bytes, int tuples, Map<String, Object> window) {
        String text = Base64.getUrlEncoder().encodeToString(bytes);
        String prefix = piecePrefix + UUID.randomUUID();
        int pieces = 0;
        for (int start = 0; start < text.length(); start += PIECE_CHARS) {
            znodes.setData(
                    prefix + "-" + pieces++, text.substring(start, Math.min(text.length(), start + PIECE_CHARS)));
        }
        Map<String, Object> header = new HashMap<>();
        header.put("prefix", prefix);
        header.put("pieces", pieces);
        header.put("tuples", tuples);
        header.put("window", window);
        znodes.setData(savedName, header);
        znodes.list("").stream()
                .filter(name -> name.startsWith(piecePrefix) && !name.startsWith(prefix))
                .forEach(znodes::delete);
    }

    void remove() {
        delete(savedName);
        znodes.list("").stream().filter(name -> name.startsWith(piecePrefix)).forEach(znodes::delete);
    }

    /** {@code failure} says why the tuples cannot be saved, and is null while the task is still working on them. */
    void markOpen(int tuples, String failure) {
        Map<String, Object> mark = new HashMap<>();
        mark.put("tuples", tuples);
        mark.put("failure", failure);
        znodes.setData(openName, mark);
    }

    void unmarkOpen() {
        delete(openName);
    }

    void close() {
        znodes.close();
    }

    /** Storm logs a warning for a missing znode. */
    private void delete(String name) {
        if (znodes.getData(name) != null) {
            znodes.delete(name);
        }
    }
}
