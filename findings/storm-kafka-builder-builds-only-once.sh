#!/bin/sh
# Guess: one KafkaSpoutConfig.Builder can build the configs of two spouts.
# Seen: the second build() raises IllegalStateException and blames the setting enable.auto.commit,
#   which the program has never made. The first build() has put it into the builder.
#   What helps: a new builder for each config.
# Versions: Storm and storm-kafka-client 2.8.3, kafka-clients 3.9.2, on Java 17; 2026-12-30.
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
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-kafka-client</artifactId><version>2.8.3</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.9.2</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Again.java <<'JAVA'
import org.apache.storm.kafka.spout.KafkaSpoutConfig;

public class Again {
  static KafkaSpoutConfig.Builder<String, String> fresh() { return KafkaSpoutConfig.builder("127.0.0.1:9092", "words"); }

  static void show(String name, KafkaSpoutConfig.Builder<String, String> builder, String group) {
    try {
      System.out.println("SEEN " + name + ": a config for " + builder.setGroupId(group).build().getConsumerGroupId());
    } catch (IllegalStateException raised) {
      System.out.println("SEEN " + name + ": " + raised.getMessage().split("[.] ")[0]);
    }
  }

  public static void main(String[] none) {
    KafkaSpoutConfig.Builder<String, String> shared = fresh();
    show("first build", shared, "counters");
    show("second build", shared, "archivers");
    show("new builder", fresh(), "archivers");
  }
}
JAVA
javac -cp 'lib/*' Again.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Again >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
first build: a config for counters
second build: The KafkaConsumer enable.auto.commit setting is not supported
new builder: a config for archivers
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
