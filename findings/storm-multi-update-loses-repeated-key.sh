#!/bin/sh
# Guess: if one multiUpdate of a Trident map state names a key twice, both updates count: 10 + 1 + 2 is 13.
# Seen: it is 12 in all three kinds of map, without an error. Each update starts from the old value,
#   and the last one wins. That hits a StateUpdater that passes one key for each tuple of its batch.
#   What helps: combine the updates of a key first, as persistentAggregate does, or make one call for each.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>state</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Twice.java <<'JAVA'
import java.util.*;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.state.map.*;

public class Twice {
  static class Database<T> implements IBackingMap<T> {
    private final Map<List<Object>, T> rows = new HashMap<>();

    @Override public List<T> multiGet(List<List<Object>> keys) { return keys.stream().map(rows::get).toList(); }
    @Override public void multiPut(List<List<Object>> keys, List<T> values) {
      for (int i = 0; i < keys.size(); i++) rows.put(keys.get(i), values.get(i));
    }
  }

  static ValueUpdater<Integer> add(int amount) { return before -> before + amount; }

  static void show(String name, MapState<Integer> state) {
    List<Object> together = List.of("together"), apart = List.of("apart");
    state.beginCommit(1L);
    state.multiPut(List.of(together, apart), List.of(10, 10));
    state.commit(1L);
    state.beginCommit(2L);
    state.multiUpdate(List.of(together, together), List.of(add(1), add(2)));
    state.multiUpdate(List.of(apart), List.of(add(1)));
    state.multiUpdate(List.of(apart), List.of(add(2)));
    state.commit(2L);
    List<Integer> saved = state.multiGet(List.of(together, apart));
    System.out.println("SEEN " + name + ": one call " + saved.get(0) + ", two calls " + saved.get(1));
  }

  public static void main(String[] none) {
    show("transactional", TransactionalMap.build(new Database<>()));
    show("opaque", OpaqueMap.build(new Database<>()));
    show("non-transactional", NonTransactionalMap.build(new Database<>()));
  }
}
JAVA
javac -cp 'lib/*' Twice.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -cp 'lib/*:.' Twice >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
transactional: one call 12, two calls 13
opaque: one call 12, two calls 13
non-transactional: one call 12, two calls 13
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
