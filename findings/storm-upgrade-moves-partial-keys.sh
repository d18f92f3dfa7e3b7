#!/bin/sh
# Guess: with the same tasks, the partial-key grouping sends a key to the same two of them in Storm 1 and in Storm 2.
# Seen: of the tasks 1 to 5, "apple" goes to 1 and 5 in Storm 1, and to 5 and 4 in Storm 2.
#   So a partial count that task 1 has stored is not continued after an upgrade.
#   What helps: add up a key's parts over all tasks, and not only over the two that get it now.
# Versions: storm-core 1.1.1 and storm-client 2.8.3, on Java 17; 2027-01-02.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

fetch() {
  mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
    -Dartifact="org.apache.storm:$2" -DoutputDirectory="$1" >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring $2"; }
}
fetch old storm-core:1.1.1
fetch new storm-client:2.8.3
fetch new storm-shaded-deps:2.8.3

cat >Choose.java <<'JAVA'
import java.util.List;
import org.apache.storm.grouping.PartialKeyGrouping;

/** Without fields, the key is the first value, and the grouping needs no context. */
public class Choose {
  public static void main(String[] args) {
    PartialKeyGrouping grouping = new PartialKeyGrouping();
    grouping.prepare(null, null, List.of(1, 2, 3, 4, 5));
    for (int i = 0; i < 4; i++) System.out.print(" " + grouping.chooseTasks(0, List.of("apple")).get(0));
  }
}
JAVA
javac -cp 'new/*' Choose.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
seen="1.1.1:$(java -cp 'old/*:.' Choose); 2.8.3:$(java -cp 'new/*:.' Choose)"
stated='1.1.1: 1 5 1 5; 2.8.3: 5 4 5 4'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
