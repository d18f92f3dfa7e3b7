package stormlab.check;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JDBC drivers for MySQL call these methods in place of Java's; see private-servers.ts. Each connection then goes
 * to the check's own server.
 */
public final class RedirectedMysql {
    private static final int PORT = Integer.getInteger("storm-lab.check.mysql", 0);

    private static final Pattern WRITE = Pattern.compile(
            "(?:\\s|/\\*.*?\\*/)*+(?:call|load|commit|(?:insert|replace|update|(?<removal>delete|truncate|drop))"
                    + "(?:\\s+(?:ignore|into|from|table|if|exists)\\b)*"
                    + "\\s*(?:[^\\s.(]+\\.)?`?(?<table>[^\\s`(;]*))",
            Pattern.DOTALL);

    private RedirectedMysql() {}

    public static void connect(Socket socket, SocketAddress named) throws IOException {
        connect(socket, named, 0);
    }

    public static void connect(Socket socket, SocketAddress named, int timeoutMs) throws IOException {
        PrivateServers.connect(socket, PORT, timeoutMs);
    }

    /** Old versions of Connector/J 5 connect by reflection, so the address changes before their factory gets it. */
    public static Socket connect(Object factory, String host, int port, Properties properties) throws IOException {
        PrivateServers.stopIfOrphaned();
        try {
            Socket socket = (Socket) factory.getClass()
                    .getMethod("connect", String.class, int.class, Properties.class)
                    .invoke(factory, PrivateServers.HOST, PORT, properties);
            PrivateServers.add(socket);
            return socket;
        } catch (ReflectiveOperationException thrown) {
            throw new IOException(thrown);
        }
    }

    public static OutputStream getOutputStream(Socket socket) throws IOException {
        return new MysqlCommandStream(socket.getOutputStream(), RedirectedMysql::record);
    }

    /** A map state of Trident is asked for its values, so its writes are no steps. */
    private static void record(String statement) {
        WatchedTask task = WatchedTask.CURRENT.get();
        Matcher write = WRITE.matcher(statement.toLowerCase(Locale.ROOT));
        if (task != null && !task.isInMapState && write.lookingAt()) {
            PrivateServers.recordWrite(task, "MySQL", write.group("table"), write.group("removal") != null);
        }
    }
}
