package stormlab.check;

import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;

/**
 * Records what a bolt's own code prints to {@code System.err}. Stack traces are passed through without being recorded.
 */
final class ErrorOutput extends OutputStream {
    private static final Pattern PRINTING =
            Pattern.compile("(stormlab\\.check|java\\.io|sun\\.nio|java\\.util\\.Formatter)");

    private final OutputStream errors;
    private final OutputStream printed = new WatchedTask.Output();

    ErrorOutput(OutputStream errors) {
        this.errors = errors;
    }

    @Override
    public void write(int each) throws IOException {
        errors.write(each);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        errors.write(bytes, offset, length);
        WatchedTask task = WatchedTask.CURRENT.get();
        if (task != null && !task.isSpout() && Scenario.current().isOwnClass(LogAppender.findCaller(PRINTING))) {
            printed.write(bytes, offset, length);
        }
    }
}
