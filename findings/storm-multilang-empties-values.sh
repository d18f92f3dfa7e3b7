#!/bin/sh
# Guess: a bolt in another language gets a Java tuple's char, UUID or Instant as text, and its byte[] as
#   a list or as text.
# Seen: the first three come as an empty object, and infinity comes as null.
#   No error is raised. A byte[] raises ClassCastException. ShellBolt writes each tuple with the JsonSerializer below,
#   which writes an object of a class that it does not know as a bean.
#   What helps: turn such values into strings before they reach a ShellBolt.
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

cat >Write.java <<'JAVA'
import java.io.*;
import java.time.Instant;
import java.util.*;
import org.apache.storm.multilang.*;

public class Write {
  /** Makes the call that ShellBolt makes for a tuple, and prints the values that its subprocess reads. */
  static void show(String title, Object value) throws IOException {
    ByteArrayOutputStream pipe = new ByteArrayOutputStream();
    JsonSerializer serializer = new JsonSerializer();
    serializer.initialize(pipe, InputStream.nullInputStream());
    BoltMsg message = new BoltMsg();
    message.setId("1");
    message.setComp("source");
    message.setStream("default");
    message.setTask(2);
    message.setTuple(List.of(value));
    try {
      serializer.writeBoltMsg(message);
      System.out.println("SEEN " + title + ": " + pipe.toString().replaceAll("(?s).*\"tuple\":(\\[.*\\]).*", "$1"));
    } catch (ClassCastException raised) {
      System.out.println("SEEN " + title + ": ClassCastException");
    }
  }

  public static void main(String[] none) throws IOException {
    show("String", "c");
    show("char", 'c');
    show("UUID", UUID.fromString("123e4567-e89b-12d3-a456-426614174000"));
    show("Instant", Instant.parse("2020-02-02T10:00:00Z"));
    show("infinity", Double.POSITIVE_INFINITY);
    show("byte[]", new byte[] {1, 2});
  }
}
JAVA
javac -cp 'lib/*' Write.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Write >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
String: ["c"]
char: [{}]
UUID: [{}]
Instant: [{}]
infinity: [null]
byte[]: ClassCastException
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
