package stormlab.bytecode;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ClassFilesTest {

    @Test
    void hidesANewVersionAndRestoresIt() {
        byte[] java25 = {1, 2, 3, 4, 0, 0, 0, 69};
        byte[] changed = ClassFiles.transform(java25, given -> {
            assertArrayEquals(new byte[] {1, 2, 3, 4, 0, 0, 0, 61}, given);
            return Arrays.copyOf(given, given.length + 1);
        });
        assertArrayEquals(new byte[] {1, 2, 3, 4, 0, 0, 0, 69, 0}, changed);
    }
}
