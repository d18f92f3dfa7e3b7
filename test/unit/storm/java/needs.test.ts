/** Tests what storm-lab reads from the constants of a Java program, and where it leads the addresses. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { describeMapping, listMappingOptions } from "../../../../src/storm/java/needs/address-mapping.ts";
import { listSettings } from "../../../../src/storm/java/needs/constants.ts";
import { findNeeds, formatAddress, type Needs } from "../../../../src/storm/java/needs/find-needs.ts";

type Use = readonly [target: string, ...values: (string | number)[]];

const kafka: Use = ["org/apache/kafka/clients/consumer/KafkaConsumer.poll"];
const jedis: Use = ["redis/clients/jedis/Jedis.get"];
const jdbc: Use = ["java/sql/DriverManager.getConnection"];
const put = "java/util/Properties.put";

/** Each use is also a call. */
function scan(uses: readonly Use[], files: Readonly<Record<string, string>> = {}): Needs {
  return findNeeds({
    calls: uses.map(([target]) => target),
    constants: uses.map(([target, ...values]) => ({ target, values, site: "Main.java:1" })),
    listSettings: () => Object.entries(files).flatMap(([name, text]) => listSettings(name, text)),
  });
}

function list(...args: Parameters<typeof scan>): string[] {
  return scan(...args).services.map(({ service, addresses }) => [service, ...addresses.map(formatAddress)].join(" "));
}

describe("the needs of a Java program", () => {
  it("have each address of a list, also with a chroot or a stray comma", () => {
    assert.deepEqual(list([["storm/kafka/ZkHosts.<init>", "a:2181,10.0.0.2:2181/kafka"]]), [
      "zookeeper a:2181 10.0.0.2:2181",
      "kafka",
    ]);
    assert.deepEqual(list([kafka, [put, "x", ",a:9092, PLAINTEXT://b:9092"]]), ["kafka a:9092 b:9092"]);
  });

  it("tell the service of another port by the name beside it, and not by a package", () => {
    assert.deepEqual(list([kafka, [put, "bootstrap.servers", "a:19092"], [put, "kafka.zookeeper", "a:12181"]]), [
      "zookeeper a:12181",
      "kafka a:19092",
    ]);
    assert.deepEqual(list([kafka, ["org/example/kafka/Web.URL", "a:8080"]]), ["kafka"]);
  });

  it("join a host and a port that stand apart", () => {
    assert.deepEqual(list([["java/net/Socket.<init>", "127.0.0.1", 6379]]), ["redis 127.0.0.1:6379"]);
    assert.deepEqual(list([["redis/clients/jedis/JedisPool.<init>", "a", 7001, 2000, "secret"]]), ["redis a:7001"]);
    assert.deepEqual(list([["redis/clients/jedis/Jedis.<init>", "a"]]), ["redis a:6379"]);
    assert.deepEqual(list([jedis, ["x/RedisUtil.HOST", "a"], ["x/RedisUtil.PORT", 6380]]), ["redis a:6380"]);
    assert.deepEqual(list([jedis, ["x/Keys.REDIS_HOST", "redis.host"]]), ["redis"]);
    assert.deepEqual(list([jdbc, ["x/Db.HOST", "a"], ["x/Db.url", "jdbc:mysql://\u0001/shop"]]), ["mysql a:3306"]);
  });

  it("come from properties, YAML and XML, without their comments", () => {
    const files = {
      "a.properties": "#brokers=old:9092\r\nbrokers = a\\:9092\r\n",
      "b.yml": "redis:\n  host: b\n  port: 6380\nweb:\n  host: c\n",
      "c.xml": '<!--\n<url>jdbc:mysql://old/x</url> -->\n<property value="jdbc:mysql://d:3307/shop?a=b"/>',
    };
    assert.deepEqual(list([kafka, jedis, jdbc], files), ["kafka a:9092", "redis b:6380", "mysql d:3307"]);
    assert.deepEqual(scan([jdbc], files).databases, ["shop"]);
  });

  it("have no service whose client the program does not use", () => {
    assert.deepEqual(
      list([
        [put, "storm.zookeeper.port", 2181],
        [put, "x", "a:9092"],
      ]),
      [],
    );
    assert.deepEqual(list([kafka], { "a.properties": "redis=a:6379\nurl=jdbc:mysql://a/b" }), ["kafka"]);
    assert.deepEqual(list([[jdbc[0], "jdbc:sqlite:a.db"]]), []);
  });

  it("name files with absolute paths, and services that storm-lab lacks", () => {
    const { files, others } = scan([
      ["java/io/FileReader.<init>", "D:\\数据\\a.txt"],
      ["java/io/FileWriter.<init>", "/data/a/b.txt"],
      ["java/lang/Class.getResource", "/words.txt"],
      ["org/apache/hadoop/hbase/client/Put.<init>"],
      [put, "fs.defaultFS", "hdfs://a:9000"],
    ]);
    assert.deepEqual(
      files.map(({ use, path }) => `${use} ${path}`),
      ["reads D:\\数据\\a.txt", "writes /data/a/b.txt"],
    );
    assert.deepEqual(others, ["HBase", "HDFS"]);
  });
});

describe("the mapping of addresses", () => {
  const needs = scan([kafka, [put, "x", "a:6667,localhost:9092,b:2182"], ["redis/clients/jedis/Jedis.<init>", "c"]]);

  it("has only the services that the user has asked for", () => {
    assert.deepEqual(
      [listMappingOptions(needs, { services: [] }), describeMapping(needs, { services: [] })],
      [[], null],
    );
    assert.match(
      describeMapping(needs, { services: ["kafka"] })?.en ?? "",
      /: b:2182 → 127.0.0.1:2181; a:6667 → 127.0.0.1:9092$/,
    );
    const options = listMappingOptions(needs, { services: ["kafka"] }).join(" ");
    assert.match(options, /port\.2182=2181 .*port\.6667=9092 .*host\.b=127.0.0.1 .*host\.a=127.0.0.1$/);
    assert.doesNotMatch(options, /6379|host\.c/);
  });

  it("leaves the ports of a cluster's other ZooKeeper servers", () => {
    assert.ok(
      listMappingOptions(needs, { services: ["kafka"], zooKeeperPorts: [2181, 2182] }).includes(
        "-Dstorm-lab.port.2182=2182",
      ),
    );
  });
});
