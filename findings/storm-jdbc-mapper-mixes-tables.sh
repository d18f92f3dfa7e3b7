#!/bin/sh
# Guess: new SimpleJdbcMapper(table, pool) takes the columns of that table, in the database of the pool's URL.
# Seen: it adds those of a table of the same name in another database, so inserts fail once a backup exists.
#   The program makes the calls of JdbcInsertBolt itself; no topology runs.
#   What helps: nullCatalogMeansCurrent=true in the URL, or a mapper made from a list of columns.
# Versions: storm-jdbc 2.8.3, Connector/J 8.0.33, on Java 17, with MySQL 5.7.20; 2027-01-01.
# Needs: a JDK from 17, Maven, micromamba. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn micromamba; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-jdbc</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>8.0.33</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

CONDA_PKGS_DIRS="$folder/packages" micromamba create -q -y -r "$folder/mamba" -p "$folder/server" --override-channels -c conda-forge \
  mysql=5.7.20 >mamba.log 2>&1 || { cat mamba.log >&2; cannot "micromamba did not bring the server"; }

cat >Backup.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.sql.*;
import java.util.*;
import org.apache.storm.jdbc.common.*;
import org.apache.storm.jdbc.mapper.SimpleJdbcMapper;
import org.apache.storm.trident.tuple.TridentTupleView;
import org.apache.storm.tuple.Fields;

public class Backup {
  static void insert(String name, String url) {
    ConnectionProvider pool = new HikariCPConnectionProvider(Map.of("jdbcUrl", url, "maximumPoolSize", "1"));
    List<Column> row = new SimpleJdbcMapper("words", pool).getColumns(TridentTupleView.createFreshTuple(new Fields("word", "total"), "a", 1));
    String outcome = "inserted";
    try {
      new JdbcClient(pool, 30).insert("words", List.of(row));
    } catch (RuntimeException raised) {
      for (Throwable cause = raised; cause != null; cause = cause.getCause()) outcome = cause.getMessage();
    }
    System.out.println("SEEN " + name + ": " + row.stream().map(Column::getColumnName).toList() + ", " + outcome);
    pool.cleanup();
  }

  public static void main(String[] none) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { port = free.getLocalPort(); }
    Path home = Path.of("server").toAbsolutePath(), data = Files.createDirectory(Path.of("data")).toAbsolutePath();
    Process mysql = new ProcessBuilder(home + "/bin/mysqld", "--no-defaults", "--datadir=" + data, "--lc-messages-dir=" + home + "/share/mysql",
        "--bind-address=127.0.0.1", "--port=" + port, "--socket=mysql.sock", "--user=root", "--skip-grant-tables", "--secure-file-priv=NULL").start();
    try {
      mysql.errorReader().lines().filter(line -> line.contains("ready for connections")).findFirst().orElseThrow();
      String server = "jdbc:mysql://127.0.0.1:" + port;
      Statement direct = DriverManager.getConnection(server).createStatement();
      direct.execute("create database shop");
      direct.execute("create table shop.words (word varchar(20), total integer)");
      insert("alone", server + "/shop");
      direct.execute("create database shop_backup");
      direct.execute("create table shop_backup.words like shop.words");
      insert("with a backup", server + "/shop");
      insert("with the option", server + "/shop?nullCatalogMeansCurrent=true");
    } finally {
      mysql.destroyForcibly().waitFor();
    }
    System.exit(0);
  }
}
JAVA
javac -cp 'lib/*' Backup.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Backup >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
alone: [word, total], inserted
with a backup: [word, total, word, total], Column 'total' specified twice
with the option: [word, total], inserted
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
