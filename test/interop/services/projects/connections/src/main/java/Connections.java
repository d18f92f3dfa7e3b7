import java.net.*;
import java.nio.channels.*;
import java.sql.*;
import java.util.concurrent.Callable;

/** Computes its addresses, and hides its errors. Arguments: the host of a database, its name, and another host. */
public class Connections {
    static void attempt(Callable<?> action) {
        try {
            action.call();
        } catch (Exception hidden) {
            System.out.println(String.valueOf(hidden.getMessage()).contains("storm-lab blocked") ? "kept here" : "went out");
        }
    }

    public static void main(String[] args) throws Exception {
        try (Connection mysql = DriverManager.getConnection("jdbc:mysql://" + args[0] + ":3310/" + args[1], "a", "b")) {
            PreparedStatement query = mysql.prepareStatement("SELECT CAST(? AS CHAR)");
            query.setTimestamp(1, Timestamp.valueOf("2026-03-02 10:00:00"));
            ResultSet rows = query.executeQuery();
            rows.next();
            System.out.println(mysql.getCatalog() + " has " + rows.getString(1));
        } catch (SQLException hidden) {
            System.out.println("no database");
        }
        attempt(() -> new Socket(args[2], 7001));
        attempt(() -> SocketChannel.open(new InetSocketAddress(args[2], 7002)));
        attempt(() -> AsynchronousSocketChannel.open().connect(new InetSocketAddress(args[2], 7003)).get());
        attempt(() -> new URL("http://" + args[2] + ":7004/").openStream());
        attempt(() -> {
            new DatagramSocket().send(new DatagramPacket(new byte[1], 1, InetAddress.getByName(args[2]), 7005));
            return null;
        });
    }
}
