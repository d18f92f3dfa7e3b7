#!/bin/sh
# Guess: Testing.multiseteq, with which a test compares expected and emitted tuples, gives the same verdict in Storm 1 and in Storm 2.
# Seen: if a test expects new Values("apple", 2) and the count is a Long, Storm 1 says true and Storm 2 says false.
#   So the test fails after an upgrade, though the tuples are unchanged and both sides print as [[apple, 2]].
#   What helps: expect 2L, which both accept. Both refuse a wrong count.
# Versions: storm-core 1.1.1 and storm-server 2.8.3, on Java 17; 2027-01-02.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

fetch() {
  cat >pom.xml <<POM
<project>
  <modelVersion>4.0.0</modelVersion><groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies><dependency>
    <groupId>org.apache.storm</groupId><artifactId>$1</artifactId><version>$2</version>
    <exclusions>
      <exclusion><groupId>ring-cors</groupId><artifactId>*</artifactId></exclusion>
      <exclusion><groupId>org.rocksdb</groupId><artifactId>*</artifactId></exclusion>
    </exclusions>
  </dependency></dependencies>
</project>
POM
  mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
    -DoutputDirectory="$2" >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring $1 $2"; }
}
fetch storm-core 1.1.1
fetch storm-server 2.8.3

cat >Compare.java <<'JAVA'
import java.util.List;
import org.apache.storm.Testing;
import org.apache.storm.tuple.Values;

public class Compare {
  static boolean passes(Object expected) {
    return Testing.multiseteq(List.of(new Values("apple", expected)), List.of(new Values("apple", 2L)));
  }

  public static void main(String[] args) {
    System.out.println("expecting 2 " + passes(2) + ", 2L " + passes(2L) + ", 3L " + passes(3L));
    System.exit(0);
  }
}
JAVA
for version in 1.1.1 2.8.3; do
  java -cp "$version/*" Compare.java >"$version.log" 2>&1 || { cat "$version.log" >&2; cannot "the program does not run with $version"; }
done
seen="1.1.1: $(grep '^expecting' 1.1.1.log); 2.8.3: $(grep '^expecting' 2.8.3.log)"
stated='1.1.1: expecting 2 true, 2L true, 3L false; 2.8.3: expecting 2 false, 2L true, 3L false'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
