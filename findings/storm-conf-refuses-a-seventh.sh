#!/bin/sh
# Guess: a topology's conf may hold any double.
# Seen: 1.0 / 3 is accepted, and 1.0 / 7 is not. Storm checks that the conf comes back unchanged from JSON,
#   and its JSON library reads a number of more than 18 characters as a BigDecimal.
#   A submission then fails with "conf is not json-serializable".
#   What helps: put the number as a string.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>client</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-client</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Seventh.java <<'JAVA'
import java.util.Map;
import org.apache.storm.utils.Utils;

public class Seventh {
  public static void main(String[] args) {
    System.out.println("SEEN a third: " + Utils.isValidConf(Map.of("share", 1.0 / 3))
        + "; a seventh: " + Utils.isValidConf(Map.of("share", 1.0 / 7)));
  }
}
JAVA
javac -cp 'lib/*' Seventh.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
seen=$(java -cp 'lib/*:.' Seventh 2>&1 | sed -n 's/^SEEN //p')
stated='a third: true; a seventh: false'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
