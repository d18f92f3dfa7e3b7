#!/bin/sh
# Guess: only the servers let a session expire, as ZooKeeper's guide for programmers says. So a session survives a long
#   stop of all servers, and a client that is told Expired knows that its ephemeral nodes are gone.
# Seen: Java's client 3.9.2 keeps its session. The clients 3.9.7 and 3.10.0 report Expired by themselves while
#   no server runs. The server comes back with their sessions and their ephemeral nodes.
#   A program that registers again in a new session gets NodeExists, and one session timeout later that node vanishes.
#   What helps: on NodeExists compare the node's ephemeralOwner with the own session id, and wait until a node of
#   another session is gone.
# Versions: server 3.10.0, clients 3.9.2, 3.9.7 and 3.10.0, on Java 17; 2026-12-26.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
# Argument: a port on 127.0.0.1. Default: the system chooses.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java javac mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>session</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.13</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>4.1.105.Final</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }
for version in 3.9.2 3.9.7 3.10.0; do
  for artifact in zookeeper zookeeper-jute; do
    mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
      -Dartifact="org.apache.zookeeper:$artifact:$version" -DoutputDirectory="$version" >maven.log 2>&1 ||
      { cat maven.log >&2; cannot "Maven did not bring the client $version"; }
  done
done

cat >Member.java <<'JAVA'
import java.util.concurrent.*;
import org.apache.zookeeper.*;

/** Registers with an ephemeral node. Each line of input is a question, and gets one line as its answer. */
public class Member {
  static volatile Watcher.Event.KeeperState told;

  public static void main(String[] given) throws Exception {
    ZooKeeper client = connect(given[0]);
    System.out.println(Version.getVersion().split("-")[0] + " " + register(client, given[1]));
    for (java.util.Scanner questions = new java.util.Scanner(System.in); questions.hasNextLine(); ) {
      if (questions.nextLine().equals("state")) System.out.println("is " + told);
      else if (client.getState().isAlive()) System.out.println("keeps its session");
      else System.out.println("registers in a new session: " + register(connect(given[0]), given[1]));
    }
    Runtime.getRuntime().halt(0);
  }

  static KeeperException.Code register(ZooKeeper client, String path) throws Exception {
    try {
      client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      return KeeperException.Code.OK;
    } catch (KeeperException refused) {
      return refused.code();
    }
  }

  static ZooKeeper connect(String address) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper(address, 10000, event -> { told = event.getState(); connected.countDown(); });
    if (!connected.await(20, TimeUnit.SECONDS)) throw new IllegalStateException("no connection to ZooKeeper");
    return client;
  }
}
JAVA

cat >Outage.java <<'JAVA'
import java.io.File;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.server.*;

public class Outage {
  static final Map<String, Process> members = new LinkedHashMap<>();

  public static void main(String[] port) throws Exception {
    CompletableFuture.delayedExecutor(180, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    ServerCnxnFactory server = start(Integer.parseInt(port[0]));
    int taken = server.getLocalPort();
    for (String version : List.of("3.9.2", "3.9.7", "3.10.0")) {
      Process member = new ProcessBuilder("java", "-cp", version + "/*:lib/*:.", "Member", "127.0.0.1:" + taken, "/" + version)
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      if (!(version + " OK").equals(member.inputReader().readLine())) Runtime.getRuntime().halt(1);
      members.put(version, member);
    }
    server.shutdown();
    Thread.sleep(20000);
    ask("state", "no server for two session timeouts");
    server = start(taken);
    ask("register", "the server is back");
    Thread.sleep(15000);
    List<String> nodes = server.getZooKeeperServer().getZKDatabase().getChildren("/", null, null);
    System.out.println("15 s later these are registered: " + nodes.stream().filter(members::containsKey).sorted().toList());
    Runtime.getRuntime().halt(0);
  }

  static ServerCnxnFactory start(int port) throws Exception {
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", port), 60);
    server.startup(new ZooKeeperServer(new File("data"), new File("data"), 2000));
    return server;
  }

  static void ask(String question, String when) throws Exception {
    for (Process member : members.values()) member.outputWriter().append(question + "\n").flush();
    for (String version : members.keySet()) {
      System.out.println(when + ": " + version + " " + members.get(version).inputReader().readLine());
    }
  }
}
JAVA
javac -cp 'lib/*' Member.java Outage.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the programs do not compile"; }
java -cp 'lib/*:.' Outage "${1:-0}" >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
no server for two session timeouts: 3.9.2 is Disconnected
no server for two session timeouts: 3.9.7 is Expired
no server for two session timeouts: 3.10.0 is Expired
the server is back: 3.9.2 keeps its session
the server is back: 3.9.7 registers in a new session: NODEEXISTS
the server is back: 3.10.0 registers in a new session: NODEEXISTS
15 s later these are registered: [3.9.2]
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
