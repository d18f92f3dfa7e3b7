#!/bin/sh
# Guess: a pom with storm-kafka 1.1.1 and kafka_2.11 0.10.2.2 gets the kafka-clients that belongs to this Kafka,
#   and can make a SpoutConfig.
# Seen: if storm-kafka stands first, Maven takes its kafka-clients 0.8.2.1, though storm-kafka leaves the choice
#   of Kafka itself to the user. The program compiles, and new SpoutConfig(...)
#   raises NoClassDefFoundError, before any connection.
#   What helps: put kafka_2.11 first.
# Versions: Storm and storm-kafka 1.1.1, Kafka 0.10.2.2, Maven 3.8.7, on Java 17; 2026-12-30.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

storm='<dependency><groupId>org.apache.storm</groupId><artifactId>storm-kafka</artifactId><version>1.1.1</version></dependency>'
kafka='<dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.11</artifactId><version>0.10.2.2</version></dependency>'

cat >Order.java <<'JAVA'
import org.apache.storm.kafka.*;

public class Order {
  public static void main(String[] none) {
    try {
      new SpoutConfig(new ZkHosts("127.0.0.1:2181"), "words", "/offsets", "reader");
      System.out.println("SEEN   new SpoutConfig works");
    } catch (LinkageError raised) {
      System.out.println("SEEN   new SpoutConfig raises " + raised);
    }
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
    <dependency>
      <groupId>org.apache.storm</groupId><artifactId>storm-core</artifactId><version>1.1.1</version>
      <!-- A SpoutConfig needs none of its dependencies. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
POM
  mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
    -DoutputDirectory="$1" >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
  javac -cp "$1/*" Order.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
  java -cp "$1/*:." Order >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
  echo "$1: $(ls "$1" | grep '^kafka-clients')" >>seen
  sed -n 's/^SEEN //p' run.log >>seen
}
try storm-first "$storm$kafka"
try kafka-first "$kafka$storm"
cat >stated <<'TEXT'
storm-first: kafka-clients-0.8.2.1.jar
  new SpoutConfig raises java.lang.NoClassDefFoundError: org/apache/kafka/common/requests/AbstractResponse
kafka-first: kafka-clients-0.10.2.2.jar
  new SpoutConfig works
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
