#!/bin/sh
# Guess: with its default conf, Storm can send its own checkpoint tuples to another worker.
# Seen: it does not register the checkpoint's action with Kryo, and Java serialization is off by default.
#   So a topology with a stateful bolt works with one worker, and fails with two.
#   What helps: conf.registerSerialization(CheckPointState.Action.class).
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

cat >Checkpoint.java <<'JAVA'
import java.util.HashMap;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.serialization.KryoValuesSerializer;
import org.apache.storm.spout.CheckPointState;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.Utils;

/** Serializes the values that CheckpointSpout emits, as a worker does. */
public class Checkpoint {
  static String send(Map<String, Object> conf) {
    try {
      new KryoValuesSerializer(conf).serialize(new Values(0L, CheckPointState.Action.INITSTATE));
      return "sent";
    } catch (RuntimeException raised) {
      return raised.getMessage().contains("not registered") ? "not registered" : raised.toString();
    }
  }

  public static void main(String[] args) {
    Map<String, Object> registered = new HashMap<>(Utils.readDefaultConfig());
    Config.registerSerialization(registered, CheckPointState.Action.class);
    System.out.println("SEEN default: " + send(Utils.readDefaultConfig()) + "; registered: " + send(registered));
  }
}
JAVA
javac -cp 'lib/*' Checkpoint.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
seen=$(java -cp 'lib/*:.' Checkpoint 2>&1 | sed -n 's/^SEEN //p')
stated='default: not registered; registered: sent'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
