package stormlab.check;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import stormlab.channel.Json;

/**
 * Redirects all file access to the run's overlay, and records what a task opens and writes. FileAgent adds the calls.
 */
public final class RedirectedFiles {
    /**
     * The hooks, by {@link FileUse} name. A hook receives a file name, File or Path and a detail of the call, and
     * returns the value to use instead.
     */
    public static final Map<String, BiFunction<Object, Object, Object>> HOOKS = new HashMap<>();

    private static final Pattern DEVICE = Pattern.compile("/(dev(?!/shm)|proc|sys)/.*");

    /** Native libraries are not redirected, because the system loader must find them where they were unpacked. */
    private static final Pattern NATIVE_CODE = Pattern.compile(".*\\.(so|dll|dylib|jnilib|lck)");

    /** RandomAccessFile has this bit in its mode if it may write. */
    private static final int READ_WRITE = 2;

    /** Set while a hook runs, to prevent recursion when the overlay itself accesses files. */
    private static final ThreadLocal<Boolean> IS_INSIDE = new ThreadLocal<>();

    /** The folder whose stream is being opened. */
    private static final ThreadLocal<Path> LISTED = new ThreadLocal<>();

    /** The paths of the files that were opened for writing, by the names that streams and channels keep. */
    private static final Map<String, String> OPENED = new ConcurrentHashMap<>();

    private static final Set<String> RECORDED = ConcurrentHashMap.newKeySet();
    private static Path checkFolder;
    private static volatile FileOverlay overlay;

    /** The current task of each thread. Null before the first run. */
    private static volatile ThreadLocal<WatchedTask> tasks;

    private RedirectedFiles() {}

    /** Opens the overlay {@code main} for the user's main method. Each run starts with a copy of that overlay. */
    static void open(String folder) {
        checkFolder = Paths.get(folder).toAbsolutePath().normalize();
        overlay = new FileOverlay(new File(folder, "main"));
        for (FileUse use : FileUse.values()) {
            HOOKS.put(use.name(), (file, detail) -> ask(use, file, detail));
        }
        // Preload the classes that hooks need, because class loading itself calls the hooks.
        HOOKS.get(FileUse.LOOK.name()).apply(".", null);
    }

    static void beginRun(String folder) {
        overlay = new FileOverlay(new File(folder));
        OPENED.clear();
        RECORDED.clear();
        tasks = WatchedTask.CURRENT;
    }

    private static Object ask(FileUse use, Object file, Object detail) {
        if (IS_INSIDE.get() != null || (file == null && use != FileUse.LIST)) {
            return file;
        }
        IS_INSIDE.set(true);
        try {
            if (use == FileUse.LIST) {
                return toCovered(detail) == null ? file : overlay.list(toCovered(detail));
            }
            if (use == FileUse.ENTRIES) {
                return listEntries((DirectoryStream<?>) file, detail);
            }
            if (use == FileUse.STREAM) {
                LISTED.set((Path) file);
            }
            if (use != FileUse.WRITE) {
                return redirect(use == FileUse.OPEN ? findMode(detail) : use, file);
            }
            if (OPENED.containsKey(file)) {
                recordWrite(OPENED.get(file));
            }
            return file;
        } catch (IOException thrown) {
            throw new UncheckedIOException(thrown);
        } finally {
            IS_INSIDE.remove();
        }
    }

    private static Object redirect(FileUse use, Object given) throws IOException {
        boolean isReading = use.isReadOnly();
        File file = isReading && given.toString().endsWith(".jar") ? null : toCovered(given);
        if (file == null) {
            return given;
        }
        String path = FileOverlay.toSlashes(file);
        WatchedTask task = tasks == null ? null : tasks.get();
        if (task != null && !isReading) {
            Activity.throwIfKilled();
        }
        if (task != null && use.isRecorded()) {
            recordOpen(task, path, use);
        }
        File target =
                isReading ? overlay.find(file) : overlay.copyUp(file, use == FileUse.REMOVE || use == FileUse.MOVE);
        if (target == file) {
            return given;
        }
        if (!isReading) {
            for (Object name : new Object[] {given, target}) {
                OPENED.put(name.toString(), path);
            }
        }
        if (given instanceof Path) {
            return target.toPath();
        }
        return given instanceof File ? target : target.getPath();
    }

    /** Returns the file to redirect, or null for devices and for files of the JDK or the check. */
    private static File toCovered(Object given) {
        try {
            Path path = new File(given.toString()).toPath().toAbsolutePath().normalize();
            if (path.startsWith(System.getProperty("java.home"))) {
                return null;
            }
            boolean isTemporary = path.startsWith(checkFolder.resolve("tmp"))
                    && !NATIVE_CODE.matcher(path.toString()).matches();
            return (path.startsWith(checkFolder) && !isTemporary)
                            || DEVICE.matcher(path.toString()).matches()
                    ? null
                    : path.toFile();
        } catch (InvalidPathException unmappable) {
            // A stream can open a file even if the system's encoding cannot represent its name.
            return new File(given.toString()).getAbsoluteFile();
        }
    }

    /**
     * {@code detail} is the flag {@code append} of a stream, the mode of a RandomAccessFile, or the options of a
     * channel.
     */
    private static FileUse findMode(Object detail) {
        if (detail instanceof Boolean) {
            return (Boolean) detail ? FileUse.APPEND : FileUse.REPLACE;
        }
        if (detail instanceof Integer) {
            return ((Integer) detail & READ_WRITE) == 0 ? FileUse.READ : FileUse.APPEND;
        }
        Set<?> options = (Set<?>) detail;
        if (options.contains(StandardOpenOption.APPEND)) {
            return FileUse.APPEND;
        }
        if (!options.contains(StandardOpenOption.WRITE)) {
            return options.contains(StandardOpenOption.DELETE_ON_CLOSE) ? FileUse.REMOVE : FileUse.READ;
        }
        return options.contains(StandardOpenOption.TRUNCATE_EXISTING) ? FileUse.REPLACE : FileUse.APPEND;
    }

    /** Records an open, except for repeated reads and a spout's repeated opens: a polling spout would never be idle. */
    private static void recordOpen(WatchedTask task, String path, FileUse mode) {
        if ((task.isSpout() || mode == FileUse.READ) && !RECORDED.add(task.id + mode.name() + path)) {
            return;
        }
        if (mode == FileUse.REPLACE || mode == FileUse.MOVE) {
            recordWrite(path);
        }
        task.record("open", Json.object("text", path, "mode", mode.name().toLowerCase(Locale.ROOT)));
        if (mode == FileUse.REPLACE) {
            task.rewrittenFile = path;
        }
    }

    private static void recordWrite(String path) {
        WatchedTask task = tasks == null ? null : tasks.get();
        if (task == null || path.equals(task.rewrittenFile)) {
            return;
        }
        Activity.throwIfKilled();
        if (task.isStarted && !task.isSpout()) {
            task.step("write", Json.object("text", path, "isFile", true));
        }
    }

    @SuppressWarnings("unchecked")
    private static Object listEntries(DirectoryStream<?> stream, Object filter) throws IOException {
        Path directory = LISTED.get();
        File covered = toCovered(directory);
        if (covered == null) {
            return stream;
        }
        stream.close();
        String[] names = overlay.list(covered);
        // Re-enable the hooks, because the filter is user code.
        IS_INSIDE.remove();
        List<Path> entries = new ArrayList<>();
        for (String name : names) {
            if (((DirectoryStream.Filter<Path>) filter).accept(directory.resolve(name))) {
                entries.add(directory.resolve(name));
            }
        }
        return new DirectoryStream<Path>() {
            @Override
            public Iterator<Path> iterator() {
                return entries.iterator();
            }

            @Override
            public void close() {}
        };
    }
}
