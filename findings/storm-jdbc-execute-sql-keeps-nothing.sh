#!/bin/sh
# Guess: a row that JdbcClient.executeSql has inserted or deleted without an error stays so.
# Seen: with Storm's HikariCPConnectionProvider, the change is gone, even if the pool's settings say autoCommit=true.
#   The provider switches that off, and executeSql never commits. A "create table" stays, since H2 commits it unasked.
#   The program calls JdbcClient itself; no topology runs.
#   What helps: executeInsertQuery with one empty row of parameters, which commits.
# Versions: storm-jdbc 2.8.3, with H2 2.3.232, on Java 17; 2027-01-01.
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

cat >Execute.java <<'JAVA'
import java.util.*;
import org.apache.storm.jdbc.common.*;

public class Execute {
  static void show(String name, JdbcClient client) {
    System.out.println("SEEN rows after " + name + ": " + client.select("select id from items", List.of()).size());
  }

  public static void main(String[] none) {
    ConnectionProvider pool = new HikariCPConnectionProvider(Map.of("jdbcUrl", "jdbc:h2:mem:shop", "autoCommit", "true"));
    pool.prepare();
    JdbcClient client = new JdbcClient(pool, 30);
    client.executeSql("create table items (id integer)");
    client.executeSql("insert into items values (1)");
    show("an insert by executeSql", client);
    client.executeInsertQuery("insert into items values (1)", List.of(List.of()));
    show("an insert by executeInsertQuery", client);
    client.executeSql("delete from items");
    show("a delete by executeSql", client);
    pool.cleanup();
  }
}
JAVA
javac -cp 'lib/*' Execute.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Execute >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
rows after an insert by executeSql: 0
rows after an insert by executeInsertQuery: 1
rows after a delete by executeSql: 1
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
