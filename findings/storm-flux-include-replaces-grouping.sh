#!/bin/sh
# Guess: if a Flux file includes another with "override: false", its own definitions win.
# Seen: its conf and its bolts do, but not its streams. If both files connect the same two components, the included grouping wins,
#   so a counter that the main file groups by word gets its words shuffled. No error is raised.
#   What helps: define each stream in one file only.
# Versions: Flux and Storm 2.8.3, on Java 17; 2027-01-04.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>flux</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
# Of Flux, the jar alone is enough. This version of the plugin brings it without its poms.
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:2.8:copy \
  -Dartifact=org.apache.storm:flux-core:2.8.3 -DoutputDirectory=lib >maven.log 2>&1 ||
  { cat maven.log >&2; cannot "Maven did not bring Flux"; }

cat >parts.yaml <<'YAML'
config: {topology.workers: 1}
spouts:
  - {id: words, className: org.apache.storm.testing.TestWordSpout}
bolts:
  - {id: counter, className: org.apache.storm.testing.TestWordCounter, parallelism: 1}
YAML
cat parts.yaml - >whole.yaml <<'YAML'
streams:
  - {from: words, to: counter, grouping: {type: SHUFFLE}}
YAML
for included in parts whole; do
  cat >"main-$included.yaml" <<YAML
name: count
includes:
  - {resource: false, file: $included.yaml, override: false}
config: {topology.workers: 2}
bolts:
  - {id: counter, className: org.apache.storm.testing.TestWordCounter, parallelism: 4}
streams:
  - {from: words, to: counter, grouping: {type: FIELDS, args: [word]}}
YAML
done

cat >Includes.java <<'JAVA'
import org.apache.storm.Config;
import org.apache.storm.flux.FluxBuilder;
import org.apache.storm.flux.model.*;
import org.apache.storm.flux.parser.FluxParser;
import org.apache.storm.generated.*;

public class Includes {
  static void show(String title, String file) throws Exception {
    TopologyDef definition = FluxParser.parseFile(file, false, true, null, false);
    Config conf = FluxBuilder.buildConfig(definition);
    ComponentCommon counter = FluxBuilder.buildTopology(new ExecutionContext(definition, conf)).get_bolts().get("counter").get_common();
    System.out.println("SEEN " + title + ": workers " + conf.get("topology.workers") + ", parallelism " + counter.get_parallelism_hint()
        + ", groupings " + counter.get_inputs().values().stream().map(Grouping::getSetField).toList());
  }

  public static void main(String[] none) throws Exception {
    show("stream in the main file", "main-parts.yaml");
    show("stream in both files", "main-whole.yaml");
  }
}
JAVA
javac -proc:none -cp 'lib/*' Includes.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Includes >run.log 2>&1 ||
  { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
stream in the main file: workers 2, parallelism 4, groupings [FIELDS]
stream in both files: workers 2, parallelism 4, groupings [SHUFFLE]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
