package stormlab.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;

/** Substitute standard streams for the program of a local run, because the channel uses the real streams. */
final class ProgramStreams {
    private ProgramStreams() {}

    /** Returns an input stream that blocks forever, because many programs run until a key is pressed. */
    static InputStream createSilentInput() {
        return new InputStream() {
            @Override
            public int read() {
                new Semaphore(0).acquireUninterruptibly();
                throw new AssertionError("nobody releases the semaphore");
            }
        };
    }

    /** Returns a view of the output that the program cannot close. */
    static PrintStream shieldFromClose(PrintStream output) throws IOException {
        return new PrintStream(output, true, StandardCharsets.UTF_8.name()) {
            @Override
            public void close() {
                flush();
            }
        };
    }
}
