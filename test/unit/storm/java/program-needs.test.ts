/** Tests what is inferred about a local run from a Java program's calls. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { isSelfContained, needsDaemons } from "../../../../src/storm/java/local/program-needs.ts";

const storm = "org/apache/storm";
const plain = [
  "a/Main.build:()V",
  "java/io/BufferedReader.readLine:()",
  "java/lang/Thread.sleep:(J)V",
  `${storm}/LocalCluster.<init>:()V`,
  `${storm}/LocalCluster.submitTopology:(Ljava/lang/String;Ljava/util/Map;L${storm}/generated/StormTopology;)`,
  `${storm}/ILocalCluster.killTopology:(Ljava/lang/String;)V`,
];

function withCalls(...calls: string[]) {
  return { ownClassNames: ["a.Main"], calls: { own: new Set([...plain, ...calls]), libraries: new Set<string>() } };
}

it("a program gets daemons only if it does more than submit and kill topologies", () => {
  assert.equal(needsDaemons(withCalls(`${storm}/trident/TridentTopology.<init>:()V`)), false);
  for (const call of [
    "LocalCluster.rebalance:(",
    "LocalCluster.<init>:(Ljava",
    "LocalCluster$Builder.<init>:()V",
    "Testing.completeTopology:(",
    "utils/NimbusClient.getClient:(",
  ])
    assert.equal(needsDaemons(withCalls(`${storm}/${call}`)), true, call);
});

it("a program is not self-contained with a clock, a thread, a source that may grow, or an unknown library", () => {
  assert.equal(isSelfContained(withCalls()), true);
  for (const call of [
    "java/lang/System.nanoTime",
    "java/time/Instant.now",
    "java/lang/Thread.<init>",
    "java/util/concurrent/Executors.newCachedThreadPool",
    "java/io/File.listFiles",
    "com/example/Client.poll",
    `${storm}/task/ShellBolt.<init>`,
    `${storm}/topology/base/BaseWindowedBolt.<init>`,
  ])
    assert.equal(isSelfContained(withCalls(`${call}:()`)), false, call);
});
