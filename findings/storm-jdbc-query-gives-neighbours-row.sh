#!/bin/sh
# Guess: a Trident stateQuery with JdbcQuery gives each tuple the rows that were found for it, be they none or several.
# Seen: the rows of the whole batch are dealt out, one to each tuple. If ann has no order and cy has two, then ann gets
#   bob's order and bob one of cy's, without an error. If rows and tuples differ in number, an error is raised.
#   The program calls StateQueryProcessor, Trident's part behind stateQuery, itself; no topology runs.
#   What helps: a query that always has exactly one row, such as an aggregate.
# Versions: storm-jdbc 2.8.3, with H2 2.3.232, on Java 17; 2026-12-31.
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

cat >Trial.java <<'JAVA'
import java.sql.Types;
import java.util.*;
import org.apache.storm.jdbc.common.*;
import org.apache.storm.jdbc.mapper.SimpleJdbcLookupMapper;
import org.apache.storm.jdbc.trident.state.*;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.trident.planner.*;
import org.apache.storm.trident.planner.processor.*;
import org.apache.storm.trident.tuple.*;
import org.apache.storm.tuple.*;

public class Trial {
  static final ConnectionProvider pool = new HikariCPConnectionProvider(Map.of("jdbcUrl", "jdbc:h2:mem:shop"));

  static void runBatch(String selected, String... customers) {
    Fields input = new Fields("customer"), output = new Fields("item");
    var options = new JdbcState.Options().withConnectionProvider(pool).withQueryTimeoutSecs(30)
        .withSelectQuery("select " + selected + " as item from orders where customer = ? order by 1")
        .withJdbcLookupMapper(new SimpleJdbcLookupMapper(output, List.of(new Column<String>("customer", Types.VARCHAR))));
    var context = new TopologyContext(null, Map.of(), Map.of(1, "bolt"), Map.of("bolt", List.of(1)), null, null, "trial",
        null, null, 1, 6700, List.of(1), null, null, null, null, null, null);
    context.setTaskData("orders", new JdbcStateFactory(options).makeState(Map.of(), context, 0, 1));
    List<String> results = new ArrayList<>();
    TupleReceiver receiver = new TupleReceiver() {
      public void execute(ProcessorContext batch, String stream, TridentTuple tuple) { results.add(tuple.get(0) + "=" + tuple.get(1)); }
      public void flush() {}
    };
    var tuples = new TridentTupleView.FreshOutputFactory(input);
    var query = new StateQueryProcessor("orders", input, new JdbcQuery());
    query.prepare(Map.of(), context, new TridentContext(output, List.of(tuples), List.of("in"), List.of(receiver), "out", 0, null));
    var batch = new ProcessorContext(1, new Object[1]);
    query.startBatch(batch);
    for (String customer : customers) query.execute(batch, "in", tuples.create(new Values(customer)));
    try { query.finishBatch(batch); } catch (RuntimeException error) { results.add(error.getMessage()); }
    System.out.println("SEEN " + selected + " for " + List.of(customers) + ": " + results);
  }

  public static void main(String[] none) {
    pool.prepare();
    JdbcClient client = new JdbcClient(pool, 30);
    client.executeSql("create table orders (customer varchar(20), product varchar(20))");
    client.executeSql("insert into orders values ('bob', 'book'), ('cy', 'cap'), ('cy', 'cup'); commit");
    runBatch("product", "bob");
    runBatch("product", "ann", "bob", "cy");
    runBatch("product", "ann", "bob");
    runBatch("min(product)", "ann", "bob", "cy");
    pool.cleanup();
  }
}
JAVA
javac -cp 'lib/*' -d . Trial.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Trial >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
product for [bob]: [bob=book]
product for [ann, bob, cy]: [ann=book, bob=cap, cy=cup]
product for [ann, bob]: [Results size is different than argument size: 1 vs 2]
min(product) for [ann, bob, cy]: [ann=null, bob=book, cy=cap]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
