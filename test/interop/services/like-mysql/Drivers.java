import java.io.File;
import java.net.*;
import java.sql.*;
import java.util.*;

/** Does what a sink does, and prints one line for each driver. The arguments are a port and the drivers' jars. */
public class Drivers {
    public static void main(String[] args) throws Exception {
        for (String jar : Arrays.copyOfRange(args, 1, args.length)) {
            ClassLoader loader = new URLClassLoader(new URL[] {new File(jar).toURI().toURL()});
            Driver driver = ServiceLoader.load(Driver.class, loader).iterator().next();
            String url = "jdbc:mysql://127.0.0.1:" + args[0] + "/canteen?user=root&useSSL=false&permitMysqlScheme=true";
            List<Object> seen = new ArrayList<>();
            for (String options : List.of("", "&useServerPrepStmts=true&characterEncoding=utf8")) {
                try (Connection db = driver.connect(url + options, new Properties())) {
                    write(db, seen);
                } catch (SQLException | RuntimeException error) {
                    seen.add(error.toString().replace('\n', ' '));
                }
            }
            System.out.write((seen + "\n").getBytes("UTF-8"));
        }
        System.exit(0);
    }

    static void write(Connection db, List<Object> seen) throws SQLException {
        db.createStatement().execute("CREATE TEMPORARY TABLE paid (exact DATETIME(3), rounded DATETIME, word VARCHAR(9))");
        db.setAutoCommit(false);
        PreparedStatement insert = db.prepareStatement("INSERT INTO paid VALUES (?, ?, ?)");
        insert.setTimestamp(1, Timestamp.valueOf("2024-05-01 23:59:59.600"));
        insert.setTimestamp(2, Timestamp.valueOf("2024-05-01 23:59:59.600"));
        insert.setString(3, "\u8336\ud83d\ude00");
        insert.addBatch();
        insert.executeBatch();
        ResultSet row = db.createStatement().executeQuery("SELECT * FROM paid");
        row.next();
        seen.addAll(List.of(row.getTimestamp(1), row.getTimestamp(2), row.getString(3), db.getTransactionIsolation(), db.isReadOnly()));
        CallableStatement call = db.prepareCall("{call add_word(?, ?)}");
        call.setString(1, "TEA");
        call.registerOutParameter(2, Types.INTEGER);
        call.execute();
        seen.add(call.getInt(2));
        ResultSet columns = db.getMetaData().getColumns("canteen", null, "words", "%");
        while (columns.next()) seen.add(columns.getString("COLUMN_NAME") + ":" + columns.getInt("DATA_TYPE"));
        db.rollback();
    }
}
