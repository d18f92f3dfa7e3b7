#!/bin/sh
# Guess: if a batch removes a key from Trident's MemoryMapState and then puts a new value, the new value stays.
# Seen: the value is there after the commit, and gone when the next batch begins, although that batch does nothing.
#   The state removes keys one batch late, and does not look whether they have a value again.
#   What helps: put the new value without removing the old one.
# Versions: Storm 2.8.3, on Java 17; 2026-12-29.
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

cat >Remove.java <<'JAVA'
import java.util.*;
import org.apache.storm.trident.testing.MemoryMapState;

public class Remove {
  public static void main(String[] none) {
    List<List<Object>> ann = List.of(List.of("ann"));
    for (String name : List.of("put", "remove and put")) {
      MemoryMapState<String> sessions = new MemoryMapState<>(name);
      sessions.beginCommit(1L);
      sessions.multiPut(ann, List.of("old"));
      sessions.commit(1L);
      sessions.beginCommit(2L);
      if (name.startsWith("remove")) sessions.multiRemove(ann);
      sessions.multiPut(ann, List.of("new"));
      sessions.commit(2L);
      List<String> committed = sessions.multiGet(ann);
      sessions.beginCommit(3L);
      sessions.commit(3L);
      System.out.println("SEEN " + name + ": " + committed + ", a batch later " + sessions.multiGet(ann));
    }
  }
}
JAVA
javac -cp 'lib/*' Remove.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Remove >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
put: [new], a batch later [new]
remove and put: [new], a batch later [null]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
