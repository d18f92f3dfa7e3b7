/** Tests the diagnosis of clients' error lines, as printed on Java 17 with `jdk.includeInExceptions=hostInfo`. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { adviseNeed } from "../../../src/java/diagnose/need-advice.ts";
import { findUnmetNeed } from "../../../src/java/diagnose/unmet-need.ts";

function explain(output: string, command: "local" | "submit" = "local"): string | null {
  const need = findUnmetNeed(output);
  const advice = need && adviseNeed(need, command);
  return advice && `${advice.why.en} | ${advice.hint.en}`;
}

const refused = "java.net.ConnectException: Connection refused";

describe("the first server or file that a program failed to reach", () => {
  const cases: [source: string, output: string, expected: RegExp][] = [
    ["a socket", `${refused}: /127.0.0.1:7777`, /to 127\.0\.0\.1:7777: nothing is listening .*\| start that server/],
    [
      "Windows",
      `${refused}: no further information: localhost/127.0.0.1:9092`,
      /Kafka at localhost:9092.*--with kafka/,
    ],
    [
      "a Chinese Linux",
      "java.net.ConnectException: 拒绝连接: localhost/127.0.0.1:2181",
      /ZooKeeper at localhost:2181.*--with kafka/,
    ],
    ["getMessage", "Connection refused: localhost/127.0.0.1:3306", /MySQL at localhost:3306.*--with mysql/],
    [
      "a client whose address only the agent knows",
      `storm-lab: connection to localhost:8081 (other) by a.B: direct\n${refused}`,
      /to localhost:8081: nothing/,
    ],
    ["a client that hides the address", refused, /connect to a server: nothing is listening/],
    [
      "a timeout",
      "java.net.SocketTimeoutException: Connect timed out: /192.168.1.5:6379",
      /Redis at 192\.168\.1\.5:6379: the host is not responding/,
    ],
    [
      "no network",
      "java.net.SocketException: Network is unreachable: 10.0.0.5/10.0.0.5:2181",
      /at 10\.0\.0\.5:2181: the host is not responding/,
    ],
    [
      "Jedis 2",
      "redis.clients.jedis.exceptions.JedisConnectionException: java.net.UnknownHostException: node1",
      /Redis at node1: .*cannot be resolved.*--with redis/,
    ],
    [
      "Jedis 5",
      `a.JedisException: Failed\n\tSuppressed: ${refused}: localhost/127.0.0.1:6379`,
      /Redis at localhost:6379/,
    ],
    [
      "Connector/J",
      "Caused by: java.net.UnknownHostException: db: Name or service not known\n\tat com.mysql.jdbc.MysqlIO.<init>(MysqlIO.java:297)",
      /MySQL at db: .*cannot be resolved/,
    ],
    [
      "a lookup on Windows",
      "java.net.UnknownHostException: 不知道这样的主机。 (node1)",
      /to node1: .*cannot be resolved.*\| .*use the address/,
    ],
    [
      "Kafka 0.9",
      "Caused by: org.apache.kafka.common.config.ConfigException: DNS resolution failed for url in bootstrap.servers: node1:6667",
      /Kafka at node1:6667: .*cannot be resolved/,
    ],
    [
      "Kafka 2",
      "10:00:00 ClientUtils [WARN] Couldn't resolve server node1:9092 from bootstrap.servers as DNS resolution failed for node1",
      /Kafka at node1:9092: .*cannot be resolved/,
    ],
    [
      "ZooKeeper 3.4.14",
      "java.lang.IllegalArgumentException: Unable to canonicalize address localhost/<unresolved>:2181 because it's not resolvable",
      /version 3\.4\.14 on Java 14/,
    ],
    [
      "a reader",
      "java.io.FileNotFoundException: D:\\a (1)\\b.txt (系统找不到指定的路径。)",
      /read D:\\a \(1\)\\b\.txt: the file does not exist/,
    ],
    [
      "a writer",
      "java.io.FileNotFoundException: /a/b.txt (No such file or directory)\n\tat java.base/java.io.FileOutputStream.open0(Native Method)",
      /write \/a\/b\.txt: the parent folder does not exist/,
    ],
    ["Files", "java.nio.file.NoSuchFileException: in/b.txt", /read in\/b\.txt:/],
    ["Commons IO", "java.io.FileNotFoundException: File 'b.txt' does not exist", /read b\.txt:/],
    [
      "a resource",
      "java.io.FileNotFoundException: file:/a/app.jar!/b.txt (No such file or directory)",
      /getResourceAsStream\("\/b\.txt"\)/,
    ],
    ["two needs", `${refused}: /127.0.0.1:1\nwords\n${refused}: /127.0.0.1:2`, /127\.0\.0\.1:1:/],
  ];
  for (const [source, output, expected] of cases)
    it(`is found in the output of ${source}`, () => assert.match(`${explain(output)}`, expected));

  for (const output of [
    "java.io.FileNotFoundException: /etc/shadow (Permission denied)",
    "java.io.FileNotFoundException: HADOOP_HOME and hadoop.home.dir are unset.",
    "java.net.UnknownHostException: laptop\n\tat java.base/java.net.InetAddress.getLocalHost(InetAddress.java:1671)",
    `${refused}: localhost/[0:0:0:0:0:0:0:1]:2181`,
    "java.net.SocketTimeoutException: Read timed out",
    "the word refused: 3",
  ])
    it(`is not inferred from ${output.split("\n")[0]}`, () => assert.equal(explain(output), null));

  it("is taken from the Java agent's report rather than from the program's own output", () => {
    const blocked = "storm-lab: connection to node1:9000 (other) by org.apache.hadoop.net.SocketIOWithTimeout: blocked";
    assert.match(
      `${explain(`${refused}: /127.83.0.1:9000\n${blocked}`)}`,
      /HDFS at node1:9000.*does not provide HDFS.*--allow-host node1$/,
    );
  });

  it("is not a broker if the client has reached another one", () => {
    const report = (host: string, outcome: string) =>
      `storm-lab: connection to ${host}:9092 (kafka) by a.B: ${outcome}\n`;
    assert.match(`${explain(report("a", "refused"))}`, /Kafka at a:9092: nothing is listening.*--with kafka/);
    assert.equal(explain(report("a", "refused") + report("b", "direct")), null);
  });

  it("is the missing file, if a connection to an unknown server was also blocked", () => {
    const output =
      "storm-lab: connection to updates:80 (other) by a.B: blocked\njava.nio.file.NoSuchFileException: a.txt";
    assert.match(`${explain(output)}`, /could not read a\.txt/);
  });

  it("may be a missing database table", () =>
    assert.match(
      `${explain("java.sql.SQLSyntaxErrorException: Table 'shop.sales' doesn't exist")}`,
      /table sales .*database shop.*--sql/,
    ));

  it("gets the hint `up --with` if the program submits to a cluster", () =>
    assert.match(`${explain(`${refused}: /127.0.0.1:6379`, "submit")}`, /\| .*`storm-lab up --with redis`/));
});
