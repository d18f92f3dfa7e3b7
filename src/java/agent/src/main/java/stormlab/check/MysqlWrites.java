package stormlab.check;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Observes the writes of the JDBC drivers for MySQL, whose rewritten classes call this class; see private-servers.ts.
 */
public final class MysqlWrites {
    private static final Pattern WRITE = Pattern.compile(
            "(?:\\s|/\\*.*?\\*/)*+(?:call|load|commit|(?:insert|replace|update|(?<removal>delete|truncate|drop))"
                    + "(?:\\s+(?:ignore|into|from|table|if|exists)\\b)*"
                    + "\\s*(?:[^\\s.(]+\\.)?`?(?<table>[^\\s`(;]*))",
            Pattern.DOTALL);

    private MysqlWrites() {}

    public static OutputStream getOutputStream(Socket socket) throws IOException {
        return new MysqlCommandStream(PrivateServers.openOutput(socket, "mysql"), MysqlWrites::record);
    }

    /** Records a write as a step, unless it comes from a Trident map state, whose values are read directly. */
    private static void record(String statement) {
        WatchedTask task = WatchedTask.CURRENT.get();
        Matcher write = WRITE.matcher(statement.toLowerCase(Locale.ROOT));
        if (task != null && !task.isInMapState && write.lookingAt()) {
            PrivateServers.recordWrite(task, "MySQL", write.group("table"), write.group("removal") != null);
        }
    }
}
