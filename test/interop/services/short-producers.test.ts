/** Checks that Kafka's account check keeps the records of producers that use acks=0 and close at once. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchKafka } from "../../../scripts/interop/apache-kafka-jars.ts";
import { fetchBareMavenJars } from "../../../scripts/interop/maven-jars.ts";
import { accountsSkipped, asAccount, eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { linkStorm } from "../shared-storm.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const source = join(import.meta.dirname, "projects", "ShortProducers.java");

describe("producers with acks=0 that close at once", { skip: interopSkipped || accountsSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await linkStorm(lab.home);
    await lab.run(["up", "--ports", "classic", "--zookeeper", "1", "--supervisors", "0", "--with", "kafka"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function assertAllStored(topic: string): Promise<void> {
    const count = async () => (await lab.run(["kafka", "read", topic])).split("\n").length - 1;
    await eventually(async () => (await count()) >= 100 || undefined, timeouts.command, "100 records");
    assert.equal(await count(), 100);
  }

  it("store all records of the owner, and none of another account", async () => {
    const java = ["java", "-cp", `${await fetchKafka()}/lib/*`, source, "new"];
    await lab.runProgram(java);
    await lab.runProgram([...asAccount(61_001), ...java]);
    assert.match(await lab.run(["logs", "kafka", "--grep", "Refused"]), /9092/);
    await assertAllStored("new");
  });

  it("store all records with a client that never waits for the broker, if storm-lab runs the program", async () => {
    const jars = await fetchBareMavenJars("kafka-clients-0.10", [
      { group: "org.apache.kafka", artifact: "kafka-clients", version: "0.10.0.1" },
    ]);
    const jar = join(jars, "kafka-clients-0.10.0.1.jar");
    await using run = lab.start(["local", source, "--jars", jar, "--with", "kafka", "old"]);
    await run.exit(timeouts.largeCluster);
    await assertAllStored("old");
  });
});
