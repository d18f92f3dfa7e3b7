package stormlab.check;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileOverlayTest {
    @TempDir
    File project;

    @TempDir
    File folder;

    @Test
    void appendsToACopy() throws IOException {
        File file = new File(project, "totals");
        Files.write(file.toPath(), Arrays.asList("old"));
        FileOverlay overlay = new FileOverlay(folder);
        Files.write(overlay.copyUp(file, false).toPath(), Arrays.asList("new"), StandardOpenOption.APPEND);
        assertEquals(
                Arrays.asList("old", "new"),
                Files.readAllLines(overlay.find(file).toPath()));
        assertEquals(Arrays.asList("old"), Files.readAllLines(file.toPath()));
    }

    @Test
    void listsNewFilesAndHidesRemovedOnes() throws IOException {
        File removed = new File(project, "removed");
        Files.createFile(removed.toPath());
        FileOverlay overlay = new FileOverlay(folder);
        Files.delete(overlay.copyUp(removed, true).toPath());
        Files.createFile(overlay.copyUp(new File(project, "added"), false).toPath());
        assertArrayEquals(new String[] {"added"}, overlay.list(project));
        assertArrayEquals(new String[] {"removed"}, project.list());
    }
}
