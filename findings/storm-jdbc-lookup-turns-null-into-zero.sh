#!/bin/sh
# Guess: a lookup of storm-jdbc gives null for a column that is NULL, just as its insert writes NULL for null.
# Seen: that holds for a text.
#   An INTEGER, a BIGINT and a DOUBLE come as zero, so "unknown" cannot be told from a real 0.
#   The program makes the calls of JdbcInsertBolt and JdbcLookupBolt to their JdbcClient itself; no topology runs.
#   What helps: cast the column to a text in the query.
# Versions: storm-jdbc 2.8.3, with H2 2.3.232, on Java 17; 2026-12-30.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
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
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>2.3.232</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Lookup.java <<'JAVA'
import java.sql.Types;
import java.util.*;
import org.apache.storm.jdbc.common.*;

public class Lookup {
  static void show(JdbcClient client, String query) {
    List<Column> row = client.select(query, List.of()).get(0);
    System.out.println("SEEN " + query + ": " + row.stream().map(column -> String.valueOf(column.getVal())).toList());
  }

  public static void main(String[] none) {
    ConnectionProvider pool = new HikariCPConnectionProvider(Map.of("jdbcUrl", "jdbc:h2:mem:shop"));
    pool.prepare();
    JdbcClient client = new JdbcClient(pool, 30);
    client.executeSql("create table items (name varchar(20), stock integer, sold bigint, price double precision)");
    client.insert("items", List.of(List.of(
        new Column<String>("name", null, Types.VARCHAR), new Column<Integer>("stock", null, Types.INTEGER),
        new Column<Long>("sold", null, Types.BIGINT), new Column<Double>("price", null, Types.DOUBLE))));
    show(client, "select count(*) from items where stock is null and sold is null and price is null");
    show(client, "select name, stock, sold, price from items");
    show(client, "select cast(stock as varchar) from items");
    pool.cleanup();
  }
}
JAVA
javac -cp 'lib/*' Lookup.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Lookup >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
select count(*) from items where stock is null and sold is null and price is null: [1]
select name, stock, sold, price from items: [null, 0, 0, 0.0]
select cast(stock as varchar) from items: [null]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
