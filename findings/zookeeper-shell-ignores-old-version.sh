#!/bin/sh
# Guess: zkCli still takes the old form of ZooKeeper 3.4, with the version behind the path or the data. It even prints
#   that 'delete path [version]' is deprecated, and "get /a watch" still sets its watch. So a wrong version is refused.
# Seen: the version is dropped. "set /a new 7" overwrites a node of version 0 without a word, and "delete /a 7" deletes
#   it after the note on deprecation. An old script that relies on the version loses its protection.
#   Only the form with -v is checked.
#   What helps: write "set -v 7 /a new" and "delete -v 7 /a".
# Versions: ZooKeeper 3.10.0, shell and server, on Java 17; 2026-12-30.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
# Needs: a JDK from 17, Maven. Exit code: 0 as stated here, 1 it has changed, 2 it could not be tried.
set -u
cannot() { echo "cannot try it: $1" >&2; exit 2; }
for program in java mvn; do command -v "$program" >/dev/null || cannot "the program $program is missing"; done
folder=$(mktemp -d) || cannot "no temporary folder"
trap 'rm -rf "$folder"' EXIT
trap 'exit 2' HUP INT TERM
cd "$folder" || exit 2

cat >pom.xml <<'POM'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>findings</groupId><artifactId>shell</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.13</version></dependency>
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.9.0</version></dependency>
  </dependencies>
</project>
POM
mvn -q -B -Dmaven.repo.local="$folder/repository" org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies \
  -DoutputDirectory=lib >maven.log 2>&1 || { cat maven.log >&2; cannot "Maven did not bring the packages"; }

cat >Shell.java <<'JAVA'
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.server.*;

public class Shell {
  public static void main(String[] none) throws Exception {
    CompletableFuture.delayedExecutor(120, TimeUnit.SECONDS).execute(() -> Runtime.getRuntime().halt(1));
    Path data = Files.createDirectory(Path.of("data"));
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 60);
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2000));
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.getLocalPort(), 20000, event -> connected.countDown());
    if (!connected.await(20, TimeUnit.SECONDS)) throw new IllegalStateException("no connection to ZooKeeper");

    // zkCli.sh starts this class, and gives it each line that is typed.
    System.setErr(System.out);
    ZooKeeperMain shell = new ZooKeeperMain(client);
    for (String line : List.of("create /a old", "set -v 7 /a new", "set /a new 7", "get /a", "delete -v 7 /a", "delete /a 7", "get /a")) {
      System.out.println("> " + line);
      shell.executeLine(line);
    }
    Runtime.getRuntime().halt(0);
  }
}
JAVA
java -cp 'lib/*' Shell.java >seen || { cat seen; cannot "the program above failed"; }
cat >stated <<'TEXT'
> create /a old
Created /a
> set -v 7 /a new
version No is not valid : /a
> set /a new 7
> get /a
new
> delete -v 7 /a
version No is not valid : /a
> delete /a 7
'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.
> get /a
Node does not exist: /a
TEXT
cat seen
cmp -s stated seen || { echo "CHANGED: it used to be"; cat stated; exit 1; }
echo "as stated"
