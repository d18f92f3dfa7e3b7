#!/bin/sh
# Guess: Flink's changelog changes only how a checkpoint is written, so a job has the same state after a restart with
#   it and without it.
# Seen: an item that the iterator of a ListState has removed is gone in both, until the restart.
#   With the changelog it is then back, and nothing is raised. The iterators of a MapState do not have this gap.
#   ListState does not promise that its iterator can remove.
#   What helps: write the shorter list with update().
# Versions: Flink 2.3.0 in local mode with its heap backend, on Java 17; 2026-12-29.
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
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-clients</artifactId><version>2.3.0</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-streaming-java</artifactId><version>2.3.0</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-statebackend-changelog</artifactId><version>2.3.0</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-dstl-dfs</artifactId><version>2.3.0</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Lists.java <<'JAVA'
import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.*;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.state.*;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public class Lists {
  static String label;

  static List<Integer> copy(Iterable<Integer> items) {
    List<Integer> list = new ArrayList<>();
    items.forEach(list::add);
    return list;
  }

  static void end(String seen) {
    System.out.println("SEEN " + label + ": " + seen);
    Runtime.getRuntime().halt(0);
  }

  /** Removes the first of two items in three ways, and fails once when a checkpoint has that. */
  public static class Change extends RichMapFunction<Long, Long> implements CheckpointListener {
    private boolean isChanged;
    private int checkpoints;

    @Override public Long map(Long number) throws Exception {
      ListState<Integer> iterated = getRuntimeContext().getListState(new ListStateDescriptor<>("iterated", Integer.class));
      ListState<Integer> updated = getRuntimeContext().getListState(new ListStateDescriptor<>("updated", Integer.class));
      MapState<Integer, Integer> map = getRuntimeContext().getMapState(new MapStateDescriptor<>("map", Integer.class, Integer.class));
      Callable<String> show = () -> "iterator " + copy(iterated.get()) + ", update " + copy(updated.get()) + ", map " + copy(map.keys());
      if (getRuntimeContext().getTaskInfo().getAttemptNumber() > 0) end("after the restart, " + show.call());
      if (!isChanged) {
        isChanged = true;
        iterated.addAll(List.of(1, 2));
        updated.addAll(List.of(1, 2));
        map.putAll(Map.of(1, 0, 2, 0));
        for (Iterator<Integer> items : List.of(iterated.get().iterator(), map.keys().iterator()))
          while (items.hasNext()) if (items.next() == 1) items.remove();
        updated.update(List.of(2));
        System.out.println("SEEN " + label + ": before the restart, " + show.call());
      }
      // The first of the two may have begun before the change.
      if (checkpoints >= 2) throw new IllegalStateException("restart from the checkpoint");
      return number;
    }
    @Override public void notifyCheckpointComplete(long id) { if (isChanged) checkpoints++; }
  }

  public static void main(String[] changelog) throws Exception {
    CompletableFuture.delayedExecutor(120, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    label = changelog[0].equals("true") ? "with the changelog" : "without the changelog";
    String folder = Path.of("checkpoints").toUri().toString();
    Configuration conf = new Configuration();
    conf.setString("state.changelog.enabled", changelog[0]);
    conf.setString("state.changelog.storage", "filesystem");
    conf.setString("state.changelog.dstl.dfs.base-path", folder);
    // The changelog is never replaced by a copy of the whole state during this run.
    conf.setString("state.changelog.periodic-materialize.enabled", "false");
    conf.setString("execution.checkpointing.dir", folder);
    conf.setString("execution.checkpointing.interval", "200ms");
    for (String key : List.of("rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host")) conf.setString(key, "127.0.0.1");
    StreamExecutionEnvironment job = StreamExecutionEnvironment.createLocalEnvironment(1, conf);
    job.fromSequence(0, Long.MAX_VALUE).map(number -> { Thread.sleep(5); return number; }).keyBy(number -> "ann").map(new Change());
    job.execute();
  }
}
JAVA
javac -cp 'lib/*' Lists.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
for changelog in false true; do
  java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' Lists "$changelog" >>run.log 2>&1 ||
    { tail -n 20 run.log >&2; cannot "the program above failed"; }
done
sed -n 's/^SEEN //p' run.log >seen
cat >stated <<'TEXT'
without the changelog: before the restart, iterator [2], update [2], map [2]
without the changelog: after the restart, iterator [2], update [2], map [2]
with the changelog: before the restart, iterator [2], update [2], map [2]
with the changelog: after the restart, iterator [1, 2], update [2], map [2]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
