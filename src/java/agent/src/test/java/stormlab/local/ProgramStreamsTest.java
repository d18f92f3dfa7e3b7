package stormlab.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class ProgramStreamsTest {

    @Test
    void leavesTheChannelOpenWhenTheProgramClosesItsOutput() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream channel = new PrintStream(bytes);
        try (PrintStream program = ProgramStreams.shieldFromClose(channel)) {
            program.print("result ");
        }
        channel.print("status");
        assertEquals("result status", bytes.toString());
    }
}
