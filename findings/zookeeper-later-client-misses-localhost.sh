#!/bin/sh
# Guess: if ZooKeeper's clients 3.4.9 and 3.4.12 reach a server on Java 17, the later 3.4.13 and 3.4.14 do so, too.
# Seen: these two get ConnectionLoss, with localhost and even with 127.0.0.1.
#   Their log calls both addresses unresolved, though the older clients reach the same server by them from the same JVM.
#   What helps: the client 3.4.12.
# Versions: ZooKeeper's clients as named, its server 3.4.14, on Java 17; 2026-12-30.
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
  <build><plugins><plugin>
    <artifactId>maven-dependency-plugin</artifactId><version>3.6.1</version>
    <configuration><outputDirectory>lib</outputDirectory><artifactItems>
      <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.4.9</version></artifactItem>
      <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.4.12</version></artifactItem>
      <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.4.13</version></artifactItem>
      <artifactItem><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.4.14</version></artifactItem>
      <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.25</version></artifactItem>
      <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.25</version></artifactItem>
    </artifactItems></configuration>
  </plugin></plugins></build>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy >maven.log 2>&1 ||
  { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Reach.java <<'JAVA'
import java.io.File;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.server.*;

public class Reach {
  /** Is loaded once for each version of the client. */
  public static class Client {
    public static String ask(String address) throws Exception {
      ZooKeeper client = new ZooKeeper(address, 30000, event -> {});
      try {
        for (int attempt = 1; ; attempt++) {
          try {
            return client.getChildren("/", false).toString();
          } catch (KeeperException refused) {
            if (attempt == 3) return refused.code().toString();
          }
        }
      } finally {
        client.close();
      }
    }
  }

  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(120, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 60);
    server.startup(new ZooKeeperServer(new File("data"), new File("data"), 2000));
    for (String version : List.of("3.4.9", "3.4.12", "3.4.13", "3.4.14")) {
      List<URL> path = new ArrayList<>();
      for (String file : List.of(".", "lib/zookeeper-" + version + ".jar", "lib/slf4j-api-1.7.25.jar", "lib/slf4j-simple-1.7.25.jar")) {
        path.add(new File(file).toURI().toURL());
      }
      Class<?> client = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()).loadClass("Reach$Client");
      for (String host : List.of("localhost", "127.0.0.1")) {
        Object answer = client.getMethod("ask", String.class).invoke(null, host + ":" + server.getLocalPort());
        System.out.println("SEEN " + version + " with " + host + ": " + answer);
      }
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
path=lib/zookeeper-3.4.14.jar:lib/slf4j-api-1.7.25.jar:lib/slf4j-simple-1.7.25.jar:.
javac -cp "$path" Reach.java >javac.log 2>&1 || { cat javac.log >&2; cannot "the program does not compile"; }
# With a hosts file of its own, Java asks no name server.
echo '127.0.0.1 localhost' >hosts
mkdir data
java -Djdk.net.hosts.file=hosts -cp "$path" Reach >run.log 2>&1 || { tail -n 20 run.log >&2; cannot "the program above failed"; }
sed -n 's/^SEEN //p' run.log >seen
sed -n 's/.*Opening socket connection to server \([^ ]*<unresolved>\).*/in the log: \1/p' run.log | LC_ALL=C sort -u >>seen
cat >stated <<'TEXT'
3.4.9 with localhost: [zookeeper]
3.4.9 with 127.0.0.1: [zookeeper]
3.4.12 with localhost: [zookeeper]
3.4.12 with 127.0.0.1: [zookeeper]
3.4.13 with localhost: CONNECTIONLOSS
3.4.13 with 127.0.0.1: CONNECTIONLOSS
3.4.14 with localhost: CONNECTIONLOSS
3.4.14 with 127.0.0.1: CONNECTIONLOSS
in the log: 127.0.0.1/<unresolved>
in the log: localhost/<unresolved>
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
