package stormlab.check;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/** A copy-on-write overlay of this machine's files. file-overlay.ts documents its design. All paths are absolute. */
final class FileOverlay {
    private final File folder;

    FileOverlay(File folder) {
        this.folder = folder;
    }

    static String toSlashes(File file) {
        return file.getPath().replace(File.separatorChar, '/');
    }

    /**
     * Returns the file to read: the copy if the run has changed, created or removed the file, or else the file itself.
     */
    File find(File file) {
        boolean isChanged = file.exists() ? toMark(file).exists() : toCopy(file).exists();
        return isChanged ? toCopy(file) : file;
    }

    /** Returns the copy to write to, and hides the original. With {@code isDeep}, a folder's content is copied, too. */
    synchronized File copyUp(File file, boolean isDeep) throws IOException {
        File copy = toCopy(file);
        if (file.getParentFile() == null || find(file.getParentFile()).exists()) {
            copy.getParentFile().mkdirs();
        }
        if (find(file) != file || !file.exists()) {
            return copy;
        }
        if (file.isDirectory()) {
            copy.mkdirs();
            if (!isDeep) {
                return copy;
            }
            String[] names = Files.isSymbolicLink(file.toPath()) ? null : file.list();
            if (names != null) {
                for (String name : names) {
                    copyUp(new File(file, name), true);
                }
            }
        } else if (file.isFile()) {
            try {
                Files.copy(file.toPath(), copy.toPath());
            } catch (FileAlreadyExistsException copied) {
                // Another worker has already created the copy.
            }
        }
        toMark(file).getParentFile().mkdirs();
        toMark(file).createNewFile();
        return copy;
    }

    /** Lists a folder through the overlay. Returns null if the path is not a folder. */
    String[] list(File directory) {
        String[] own = find(directory).list();
        if (own == null) {
            return null;
        }
        Set<String> names = new TreeSet<>();
        for (String name : own) {
            if (!toMark(new File(directory, name)).exists()) {
                names.add(name);
            }
        }
        String[] copies = toCopy(directory).list();
        if (copies != null) {
            names.addAll(Arrays.asList(copies));
        }
        return names.toArray(new String[0]);
    }

    private File toCopy(File file) {
        return new File(folder, "files/" + toSlashes(file).replaceFirst("^(\\w):", "$1"));
    }

    /** Returns the marker file whose existence hides the original. */
    private File toMark(File file) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(toSlashes(file).getBytes(StandardCharsets.UTF_8));
            StringBuilder name = new StringBuilder("hidden/");
            for (byte each : digest) {
                name.append(Character.forDigit((each >> 4) & 0xf, 16)).append(Character.forDigit(each & 0xf, 16));
            }
            return new File(folder, name.toString());
        } catch (NoSuchAlgorithmException thrown) {
            throw new IllegalStateException(thrown);
        }
    }
}
