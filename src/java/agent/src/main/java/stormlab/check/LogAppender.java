package stormlab.check;

import java.util.regex.Pattern;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;

/** Records a bolt's log messages as printed lines. They are selected by calling class, not by logger name. */
final class LogAppender extends AbstractAppender {
    private static final Pattern LOGGING =
            Pattern.compile("(stormlab\\.check|org\\.slf4j|org\\.apache\\.(logging|log4j|commons\\.logging))\\.");

    private LogAppender() {
        super("storm-lab", null, null, true, Property.EMPTY_ARRAY);
    }

    static void install() {
        LogAppender appender = new LogAppender();
        appender.start();
        ((Logger) LogManager.getRootLogger()).addAppender(appender);
    }

    @Override
    public void append(LogEvent event) {
        WatchedTask task = WatchedTask.CURRENT.get();
        if (task == null || task.isSpout() || !Scenario.current().isOwnClass(findCaller(LOGGING))) {
            return;
        }
        for (String line :
                String.valueOf(event.getMessage().getFormattedMessage()).split("\r?\n")) {
            task.print(line);
        }
    }

    /** Returns the innermost class on the stack whose name does not begin with {@code skipped}. */
    static String findCaller(Pattern skipped) {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (!skipped.matcher(frame.getClassName()).lookingAt()) {
                return frame.getClassName();
            }
        }
        return null;
    }
}
