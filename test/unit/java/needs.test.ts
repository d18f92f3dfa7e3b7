/** Tests what storm-lab reads from the calls and constants of a Java program. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findNeeds, type Needs } from "../../../src/java/needs/find-needs.ts";
import { resolveSettings } from "../../../src/java/needs/settings.ts";

type Use = readonly [target: string, ...values: string[]];

const kafka: Use = ["org/apache/kafka/clients/consumer/KafkaConsumer.poll"];
const jedis: Use = ["redis/clients/jedis/Jedis.get"];
const jdbc: Use = ["java/sql/DriverManager.getConnection"];
const put = "java/util/Properties.put";

/** Each use is also a call. */
function scan(uses: readonly Use[], settings: readonly string[] = [], hasMysqlDriver = false): Needs {
  return findNeeds({
    calls: uses.map(([target]) => target),
    constants: uses.map(([target, ...values]) => ({ target, values, site: "Main.java:1" })),
    readSettings: () =>
      resolveSettings(
        settings.map((text) => ({ name: "db.conf", text })),
        [],
      ),
    hasMysqlDriver,
  });
}

describe("the requirements of a Java program", () => {
  it("include a server if the program calls its client library, not if it merely contains its address", () => {
    assert.deepEqual(scan([kafka, jedis], ["url=jdbc:mysql://a/b"], true).servers, ["kafka", "redis"]);
    assert.deepEqual(scan([[put, "x", "a:9092"]]).servers, []);
  });

  it("include MySQL if the program has its JDBC driver and no URL of another database", () => {
    assert.deepEqual(scan([jdbc], [], true).servers, ["mysql"]);
    assert.deepEqual(scan([[jdbc[0], "jdbc:sqlite:a.db"]], [], true).servers, []);
    assert.deepEqual(scan([jdbc], ["url=jdbc\\:postgresql\\://a/b"]).others, ["PostgreSQL"]);
  });

  it("include the databases in its settings, except commented-out ones", () => {
    const settings = [
      "#url=jdbc:mysql://a/old\r\n",
      '<!--\njdbc:mysql://a/x -->\n<p value="jdbc:mysql://d:3307/shop?a=b"/>',
    ];
    assert.deepEqual(scan([jdbc], settings).databases, ["shop"]);
  });

  it("name files with absolute paths, and services that storm-lab lacks", () => {
    const { files, others } = scan([
      ["java/io/FileReader.<init>", "D:\\数据\\a.txt"],
      ["java/io/FileWriter.<init>", "/data/a/b.txt"],
      ["org/apache/commons/io/FileUtils.listFiles", "/data/words"],
      ["java/lang/Class.getResource", "/words.txt"],
      ["org/apache/hadoop/hbase/client/Put.<init>"],
      [put, "fs.defaultFS", "hdfs://a:9000"],
    ]);
    assert.deepEqual(
      files.map(({ use, path }) => `${use} ${path}`),
      ["reads D:\\数据\\a.txt", "writes /data/a/b.txt", "reads /data/words"],
    );
    assert.deepEqual(others, ["HBase", "HDFS"]);
  });
});
