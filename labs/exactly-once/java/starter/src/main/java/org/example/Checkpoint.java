package org.example;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * A file that outlives the worker: it holds a run's progress and its counts.
 * worker 崩溃后仍在的文件：读到哪里，数了多少。
 */
public class Checkpoint {
    /** All tasks of the one worker share a checkpoint. 只有一个 worker，它的所有 task 共用一个 checkpoint。 */
    private static final Map<String, Checkpoint> OPEN = new HashMap<>();

    private final Path file;
    private final Properties notes = new Properties();

    /** Each submit has a new name. 每次提交都用新的名字。 */
    public static String getFile(String way, int run) {
        return way + "-" + run + "-" + System.currentTimeMillis() + ".properties";
    }

    public static synchronized Checkpoint open(String file) {
        return OPEN.computeIfAbsent(file, Checkpoint::new);
    }

    /** The file is on the worker's node, beside the jar. 文件在 worker 所在的节点上，和 jar 放在一起。 */
    private Checkpoint(String name) {
        URI jar = URI.create(Checkpoint.class.getProtectionDomain().getCodeSource().getLocation().toString());
        file = Paths.get(jar).resolveSibling(name);
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            notes.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long read(String name) {
        return Long.parseLong(notes.getProperty(name, "0"));
    }

    /** Returns null if there is no such note. 没有这条记录时返回 null。 */
    public String readText(String name) {
        return notes.getProperty(name);
    }

    public void write(String name, long number) {
        writeAll(Collections.singletonMap(name, String.valueOf(number)));
    }

    /** Writes all or nothing, as a transaction does. 要么全部写入，要么都不写，就像一个事务。 */
    public synchronized void writeAll(Map<String, String> changes) {
        notes.putAll(changes);
        Path draft = Paths.get(file + ".new");
        try {
            try (OutputStream out = Files.newOutputStream(draft)) {
                notes.store(out, null);
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
