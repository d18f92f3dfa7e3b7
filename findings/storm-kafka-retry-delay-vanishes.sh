#!/bin/sh
# Guess: the Kafka spout's default retry service doubles its delay up to 10 seconds, and then stays there,
#   however often a record fails.
# Seen: the 44th failure is the first after which the record is due at once, and from the 57th on it always is (tried up
#   to 1,000). The doubled nanoseconds overflow a long before the maximum is applied. So an outage of about five minutes
#   begins to lose its backoff. The program asks the service itself, with Storm's simulated clock; no broker runs.
#   What helps: a KafkaSpoutRetryService of one's own that limits the exponent, or fewer retries,
#   which gives the record up.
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

cat >Backoff.java <<'JAVA'
import java.util.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.storm.kafka.spout.*;
import org.apache.storm.utils.Time;

public class Backoff {
  public static void main(String[] none) {
    try (Time.SimulatedTime clock = new Time.SimulatedTime()) {
      KafkaSpoutRetryService service = KafkaSpoutConfig.builder("127.0.0.1:9092", "words").build().getRetryService();
      KafkaSpoutMessageId record = new KafkaSpoutMessageId(new TopicPartition("words", 0), 0);
      int lastWait = 0;
      for (int failure = 1; failure <= 1000; failure++) {
        record.incrementNumFails();
        if (!service.schedule(record)) throw new IllegalStateException("the record was given up");
        int waited = 0;
        for (; !service.isReady(record) && waited < 20000; waited++) Time.advanceTime(1);
        if (waited > 0) lastWait = failure;
        if (Set.of(2, 3, 13, 14, 43, 44, 100, 1000).contains(failure)) {
          System.out.println("SEEN after failure " + failure + ": " + waited + " ms");
        }
      }
      System.out.println("SEEN the last failure with a delay: " + lastWait);
    }
  }
}
JAVA
javac -cp 'lib/*' Backoff.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Backoff >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
after failure 2: 4 ms
after failure 3: 8 ms
after failure 13: 8192 ms
after failure 14: 10000 ms
after failure 43: 10000 ms
after failure 44: 0 ms
after failure 100: 0 ms
after failure 1000: 0 ms
the last failure with a delay: 56
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
