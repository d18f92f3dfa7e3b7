#!/bin/sh
# Guess: setObject(1, value, Types.DECIMAL) stores 1.75 in a DECIMAL(9, 2), whether the value is the number or its text.
# Seen: Connector/J 8.0.16 stores the Double as 1.75, and the String as 2.00. 9.4.0 stores both as 1.75.
#   What helps: the scale as a fourth argument, or a later driver.
# Versions: Connector/J 8.0.16 and 9.4.0, on Java 17, with MySQL 8.4.2; 2027-01-01.
# Needs: a JDK from 17, Maven, micromamba. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn micromamba; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

for driver in mysql:mysql-connector-java:8.0.16 com.mysql:mysql-connector-j:9.4.0; do
  MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1" mvn -q -B -Dmaven.repo.local="$folder/repository" \
    org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy -Dartifact="$driver" -DoutputDirectory="$folder/${driver##*:}" \
    >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
done
CONDA_PKGS_DIRS="$folder/packages" micromamba create -q -y -r "$folder/mamba" -p "$folder/server" --override-channels -c conda-forge \
  mysql-server=8.4.2 >mamba.log 2>&1 || { cat mamba.log >&2; cannot "micromamba did not bring the server"; }
server/bin/mysqld --no-defaults --datadir="$folder/data" --initialize-insecure >data.log 2>&1 || { cat data.log >&2; cannot "no data folder"; }

cat >Sink.java <<'JAVA'
import java.io.File;
import java.net.*;
import java.sql.*;
import java.util.*;

public class Sink {
  static String write(Connection db, boolean isFixed) throws SQLException {
    db.createStatement().execute("create temporary table t (v decimal(9, 2))");
    PreparedStatement insert = db.prepareStatement("insert into t values (?)");
    for (Object price : new Object[] {1.75, "1.75"}) {
      if (isFixed) insert.setObject(1, price, Types.DECIMAL, 2);
      else insert.setObject(1, price, Types.DECIMAL);
      insert.executeUpdate();
    }
    ResultSet rows = db.createStatement().executeQuery("select group_concat(v) from t");
    rows.next();
    return rows.getString(1);
  }

  public static void main(String[] versions) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Process mysql = new ProcessBuilder("server/bin/mysqld", "--no-defaults", "--datadir=" + new File("data").getAbsolutePath(),
        "--bind-address=127.0.0.1", "--port=" + port, "--socket=mysql.sock", "--user=root", "--mysqlx=0").start();
    try {
      mysql.errorReader().lines().filter(line -> line.contains("ready for connections")).findFirst().orElseThrow();
      String url = "jdbc:mysql://127.0.0.1:" + port + "/shop?user=root&useSSL=false&serverTimezone=UTC&createDatabaseIfNotExist=true";
      for (String version : versions) {
        URL[] jar = {new File(version).listFiles()[0].toURI().toURL()};
        Driver driver = ServiceLoader.load(Driver.class, new URLClassLoader(jar)).iterator().next();
        for (boolean isFixed : List.of(false, true))
          try (Connection db = driver.connect(url, new Properties())) {
            System.out.println("SEEN " + version + (isFixed ? " with the fix: " : ": ") + write(db, isFixed));
          }
      }
    } finally {
      mysql.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
java -XX:TieredStopAtLevel=1 Sink.java 8.0.16 9.4.0 >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
8.0.16: 1.75,2.00
8.0.16 with the fix: 1.75,1.75
9.4.0: 1.75,1.75
9.4.0 with the fix: 1.75,1.75
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
