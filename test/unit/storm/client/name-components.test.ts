/** Tests the readable names of components, in TypeScript and in Java. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { gunzipSync } from "node:zlib";
import { StormTopology } from "../../../../src/platform/wire/thrift/index.ts";
import { nameComponents } from "../../../../src/storm/client/index.ts";
import { LinearDRPCTopologyBuilder } from "../../../../src/storm/drpc/topology/index.ts";
import { BaseBasicBolt, ComponentNames, type OutputFieldsDeclarer } from "../../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";

/** The reach topology of lab 6, serialized by Storm 2.8.3, in base64. It has two basic bolts and two batch bolts. */
const recorded = readFileSync(new URL("java-reach-topology.txt", import.meta.url), "utf8");
const inJava = StormTopology.decode(gunzipSync(Buffer.from(recorded, "base64")));

function listBoltNames(topology: StormTopology): string {
  const names = nameComponents(topology);
  return [...topology.bolts.keys()]
    .sort()
    .map((id) => names.getName(id))
    .join(" ");
}

it("names the bolts of a DRPC function in Java after their classes", () => {
  assert.equal(
    listBoltNames(inJava),
    "GetTweeters GetFollowers PartialUniquer CountAggregator JoinResult ReturnResults prepare-request",
  );
});

it("keeps an id such as bolt1 if the user has chosen it", () => {
  const bolts = new Map([...inJava.bolts].filter(([id]) => id === "bolt1"));
  assert.equal(listBoltNames({ ...inJava, bolts }), "bolt1");
});

it("names the bolts of a DRPC function in TypeScript, and numbers a class that is used twice", () => {
  class Exclaim extends BaseBasicBolt {
    override declareOutputFields(declarer: OutputFieldsDeclarer) {
      return declarer.declare(["id", "result"]);
    }
    execute() {}
  }
  const builder = new LinearDRPCTopologyBuilder("twice");
  builder.addBolt(new Exclaim());
  builder.addBolt(() => new Exclaim()).shuffleGrouping();
  const topology = topologyToThrift(builder.createRemoteTopology().description, "topology.ts");
  assert.equal(listBoltNames(topology), "Exclaim Exclaim-2 JoinResult ReturnResults prepare-request");
});

it("resolves each name and each id to one component", () => {
  const names = new ComponentNames([{ id: "b-10", label: "spout" }, { id: "b-9", label: "spout" }, { id: "spout" }]);
  assert.deepEqual(
    ["spout", "spout-2", "spout-3", "b-9", "unknown"].map((typed) => names.getId(typed)),
    ["spout", "b-9", "b-10", "b-9", "unknown"],
  );
});
