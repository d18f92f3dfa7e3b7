#!/bin/sh
# Guess: with the bolts of storm-starter's RollingTopWords, a word leaves the top list once it has left the rolling window.
# Seen: it can stay first for good, with its old count. If other words push it out of the intermediate list between two ticks,
#   TotalRankingsBolt never hears of its fall. That depends on the order in which the counts come: "ant" stays, "fox" leaves.
#   What helps: keep the latest list of each intermediate task, and merge these into a new Rankings for every report.
# Versions: storm-starter and Storm 1.2.2, the three bolts called directly, on Java 17; 2027-01-04.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>rankings</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-core</artifactId><version>1.2.2</version>
      <exclusions><exclusion><groupId>ring-cors</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-starter</artifactId><version>1.2.2</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
# The starter's jar holds many other libraries too, so it comes last in the class path.
mv lib/storm-starter-1.2.2.jar starter.jar || cannot "the starter's jar is missing"

cat >TopWords.java <<'JAVA'
import java.lang.reflect.Proxy;
import java.util.*;
import java.util.function.Consumer;
import org.apache.storm.starter.bolt.*;
import org.apache.storm.starter.tools.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.tuple.Tuple;

public class TopWords {
  static Tuple tuple(String component, String stream, List<?> values) {
    return (Tuple) Proxy.newProxyInstance(Tuple.class.getClassLoader(), new Class<?>[] {Tuple.class},
        (self, method, arguments) -> switch (method.getName()) {
          case "getSourceComponent" -> component;
          case "getSourceStreamId" -> stream;
          case "getValues" -> values;
          case "getValue" -> values.get((int) arguments[0]);
          default -> throw new UnsupportedOperationException(method.getName());
        });
  }

  static OutputCollector to(Consumer<Tuple> next) {
    return new OutputCollector((IOutputCollector) Proxy.newProxyInstance(Tuple.class.getClassLoader(), new Class<?>[] {IOutputCollector.class},
        (self, method, arguments) -> {
          if (method.getName().equals("emit")) next.accept(tuple("bolt", "default", (List<?>) arguments[2]));
          return null;
        }));
  }

  static List<String> text(Rankings rankings) {
    return rankings.getRankings().stream().map(entry -> entry.getObject() + "=" + entry.getCount()).toList();
  }

  static void run(String burst) {
    Rankings[] latest = new Rankings[2];
    RollingCountBolt counter = new RollingCountBolt(2, 1); // The window has two slots.
    IntermediateRankingsBolt intermediate = new IntermediateRankingsBolt(2);
    TotalRankingsBolt total = new TotalRankingsBolt(2);
    BasicOutputCollector fromTotal = new BasicOutputCollector(to(list -> latest[1] = (Rankings) list.getValue(0)));
    BasicOutputCollector fromIntermediate = new BasicOutputCollector(to(list -> {
      latest[0] = (Rankings) list.getValue(0);
      total.execute(list, fromTotal);
    }));
    counter.prepare(new HashMap<>(), null, to(count -> intermediate.execute(count, fromIntermediate)));

    Tuple tick = tuple("__system", "__tick", List.of(1));
    for (int i = 0; i < 100; i++) counter.execute(tuple("spout", "default", List.of(burst)));
    for (int round = 0; round < 50; round++) {
      for (String word : List.of("cat", "cat", "cat", "dog", "dog")) counter.execute(tuple("spout", "default", List.of(word)));
      counter.execute(tick);
      intermediate.execute(tick, fromIntermediate);
      total.execute(tick, fromTotal);
    }
    Rankings anew = new Rankings(2);
    anew.updateWith(latest[0]);
    System.out.println("SEEN 50 ticks after a burst of " + burst + ": total " + text(latest[1]) + ", merged anew " + text(anew));
  }

  public static void main(String[] none) {
    run("fox");
    run("ant");
  }
}
JAVA
javac -proc:none -cp 'lib/*:starter.jar' TopWords.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:starter.jar:.' TopWords >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
50 ticks after a burst of fox: total [cat=6, dog=4], merged anew [cat=6, dog=4]
50 ticks after a burst of ant: total [ant=100, cat=6], merged anew [cat=6, dog=4]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
