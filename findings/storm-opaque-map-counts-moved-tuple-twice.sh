#!/bin/sh
# Guess: an opaque Trident state counts each tuple once, even if a replay has other tuples than the failed attempt.
#   That is its purpose.
# Seen: a batch writes the keys a and b, and fails. Its replay has only a, and b's one tuple comes in the next batch:
#   b's count is 2. The state undoes a failed attempt only for the keys that the replay writes. If the replay has
#   another tuple of b, the count is right. The program makes the calls of persistentAggregate itself; no topology runs.
#   What helps: a spout whose replay has at least the tuples of the failed attempt.
# Versions: Storm 2.8.3, on Java 17; 2026-12-30.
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
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Moved.java <<'JAVA'
import java.util.*;
import org.apache.storm.trident.operation.CombinerAggregator;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.state.map.*;

public class Moved {
  static class Database implements IBackingMap<OpaqueValue> {
    private final Map<List<Object>, OpaqueValue> rows = new HashMap<>();

    @Override public List<OpaqueValue> multiGet(List<List<Object>> keys) { return keys.stream().map(rows::get).toList(); }
    @Override public void multiPut(List<List<Object>> keys, List<OpaqueValue> values) {
      for (int i = 0; i < keys.size(); i++) rows.put(keys.get(i), values.get(i));
    }
  }

  /** Counts a batch in which each letter is a tuple. No letter comes twice. */
  static void write(MapState<Long> state, long txid, String letters) {
    state.beginCommit(txid);
    for (String letter : letters.split("")) {
      state.multiUpdate(List.of(List.of(letter)), List.of(new CombinerValueUpdater((CombinerAggregator) new Count(), 1L)));
    }
    state.commit(txid);
  }

  static void show(String replay, String next) {
    MapState<Long> state = OpaqueMap.build(new Database());
    write(state, 1, "ab"); // This attempt fails afterwards, in another task for instance.
    write(state, 1, replay);
    write(state, 2, next);
    System.out.println("SEEN failed ab, replay " + replay + ", next " + next + ": b is " + state.multiGet(List.of(List.of("b"))).get(0));
  }

  public static void main(String[] none) {
    show("ab", "c");
    show("a", "b");
    show("ab", "b");
  }
}
JAVA
javac -cp 'lib/*' Moved.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Moved >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
failed ab, replay ab, next c: b is 1
failed ab, replay a, next b: b is 2
failed ab, replay ab, next b: b is 2
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
