#!/bin/sh
# Guess: the stream for late tuples can go to a bolt in another worker, if the values of the late tuple can.
# Seen: its one value is Storm's own TupleImpl, which holds the worker's context. Kryo refuses it,
#   Java serialization does too, and registering the class only moves the error to the context. The script takes a real
#   late tuple in one worker, and gives it to the serializer that a worker uses for the way to another.
#   What helps: a serializer for TupleImpl that writes only its values.
#   A bolt in another worker then gets a list, not a Tuple.
# Versions: Storm 2.8.3 in local mode, on Java 17; 2026-12-29.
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
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>window</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >LateTuple.java <<'JAVA'
import com.esotericsoftware.kryo.*;
import com.esotericsoftware.kryo.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.serialization.*;
import org.apache.storm.shade.org.apache.zookeeper.server.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;
import org.apache.storm.windowing.TupleWindow;

public class LateTuple {
  static final CountDownLatch evaluated = new CountDownLatch(1);
  static final CompletableFuture<List<Object>> late = new CompletableFuture<>();

  /** Sends the seconds 1 and 11, and after the first window the second 2 until it is late. */
  public static class Rows extends BaseRichSpout {
    private final Queue<Long> waiting = new ArrayDeque<>(List.of(1000L, 11_000L));
    private transient SpoutOutputCollector collector;

    @Override public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
    @Override public void nextTuple() {
      if (!waiting.isEmpty()) collector.emit(new Values(waiting.poll()));
      else if (evaluated.getCount() == 0 && !late.isDone()) collector.emit(new Values(2000L));
    }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("time")); }
  }

  public static class Window extends BaseWindowedBolt {
    @Override public void execute(TupleWindow window) { evaluated.countDown(); }
  }

  public static class Late extends BaseBasicBolt {
    @Override public void execute(Tuple tuple, BasicOutputCollector collector) { late.complete(tuple.getValues()); }
    @Override public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  public static class OnlyValues extends Serializer<Object> {
    @Override public void write(Kryo kryo, Output output, Object tuple) { kryo.writeObject(output, new ArrayList<>(((Tuple) tuple).getValues())); }
    @Override public Object read(Kryo kryo, Input input, Class<?> type) { return kryo.readObject(input, ArrayList.class); }
  }

  /** Gives what arrives, or the kind of the error and the class that it names. */
  static String send(List<Object> values, java.util.function.Consumer<Config> change) {
    Config conf = new Config();
    conf.putAll(Utils.readDefaultConfig());
    change.accept(conf);
    try {
      return new KryoValuesDeserializer(conf).deserialize(new KryoValuesSerializer(conf).serialize(values)).toString();
    } catch (RuntimeException raised) {
      return raised.toString().replaceFirst("(?s).*?(not registered|NotSerializableException): [a-z.]*(\\w+).*", "$2 $1");
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(75, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    // The ZooKeeper that LocalCluster starts by itself listens on every address of the machine.
    Path data = Files.createDirectory(Path.of("zookeeper"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));

    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("rows", new Rows());
    builder.setBolt("window", new Window().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10)).withTimestampField("time")
      .withLateTupleStream("late")).globalGrouping("rows");
    builder.setBolt("late", new Late()).globalGrouping("window", "late");
    try (LocalCluster cluster = new LocalCluster("127.0.0.1", (long) server.getLocalPort())) {
      cluster.submitTopology("finding", new Config(), builder.createTopology());
      List<Object> values = late.get(40, TimeUnit.SECONDS);
      System.out.println("SEEN default: " + send(values, conf -> {})
        + "; Java: " + send(values, conf -> conf.setFallBackOnJavaSerialization(true))
        + "; registered: " + send(values, conf -> conf.registerSerialization(TupleImpl.class))
        + "; only values: " + send(values, conf -> conf.registerSerialization(TupleImpl.class, OnlyValues.class)));
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp 'lib/*' LateTuple.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
java -Djava.io.tmpdir="$folder" -cp 'lib/*:.' LateTuple >storm.log 2>&1 ||
  { tail -n 20 storm.log >&2; cannot "the program above failed"; }
seen=$(sed -n 's/^SEEN //p' storm.log)
stated='default: TupleImpl not registered; Java: TupleImpl NotSerializableException; registered: WorkerTopologyContext not registered; only values: [[2000]]'
echo "$seen"
[ "$seen" = "$stated" ] || { echo "CHANGED: it used to be $stated"; exit 1; }
echo "as stated"
