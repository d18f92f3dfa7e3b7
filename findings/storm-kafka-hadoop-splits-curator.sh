#!/bin/sh
# Guess: a topology that reads Kafka with storm-kafka 1.1.0 can also depend on hadoop-common 2.7.3, to write to HDFS.
# Seen: Maven then takes curator-framework from storm-kafka, but an older curator-client from Hadoop, in either order.
#   The program compiles, and the spout's ZooKeeper client raises NoClassDefFoundError, before any connection.
#   What helps: name curator-client 2.12.0 in the pom.
# Versions: Storm and storm-kafka 1.1.0, Hadoop 2.7.3, Maven 3.8.7, on Java 17; 2027-01-01.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

dependency() { echo "<dependency><groupId>org.apache.$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>"; }
storm=$(dependency storm storm-kafka 1.1.0)
hadoop=$(dependency hadoop hadoop-common 2.7.3)

cat >Offsets.java <<'JAVA'
import java.util.*;
import org.apache.storm.kafka.ZkState;

public class Offsets {
  public static void main(String[] none) {
    Map<String, Object> conf = new HashMap<>();
    conf.put("transactional.zookeeper.servers", List.of("127.0.0.1"));
    conf.put("transactional.zookeeper.port", 1);
    for (String key : List.of("session.timeout", "connection.timeout", "retry.times", "retry.interval"))
      conf.put("storm.zookeeper." + key, 1000);
    try {
      new ZkState(conf); // KafkaSpout.open does this. It does not wait for a server.
      System.out.println("SEEN   new ZkState works");
    } catch (LinkageError raised) {
      System.out.println("SEEN   new ZkState raises " + raised.getClass().getName());
    }
    System.exit(0);
  }
}
JAVA

# try NAME DEPENDENCIES
try() {
  cat >pom.xml <<POM
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>trial</artifactId><version>1</version>
  <dependencies>
    $2
    <dependency><groupId>org.clojure</groupId><artifactId>clojure</artifactId><version>1.7.0</version></dependency>
    <dependency>
      <groupId>org.apache.storm</groupId><artifactId>storm-core</artifactId><version>1.1.0</version>
      <!-- Of its dependencies, a ZkState needs only Clojure. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
POM
  mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
    -DoutputDirectory="$1" >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
  javac -cp "$1/*" Offsets.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
  java -cp "$1/*:." Offsets >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
  echo "$1: $(ls "$1" | grep -E '^curator-(client|framework)' | xargs)" >>seen
  sed -n 's/^SEEN //p' run.log >>seen
}
try storm-first "$storm$hadoop"
try hadoop-first "$hadoop$storm"
try pinned "$storm$hadoop$(dependency curator curator-client 2.12.0)"
cat >stated <<'TEXT'
storm-first: curator-client-2.7.1.jar curator-framework-2.12.0.jar
  new ZkState raises java.lang.NoClassDefFoundError
hadoop-first: curator-client-2.7.1.jar curator-framework-2.12.0.jar
  new ZkState raises java.lang.NoClassDefFoundError
pinned: curator-client-2.12.0.jar curator-framework-2.12.0.jar
  new ZkState works
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
