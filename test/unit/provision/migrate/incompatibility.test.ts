/** Tests the incompatibilities that `migrate storm-lab` detects while the topology is still running on Apache Storm. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { findIncompatibility } from "../../../../provision/migrate/incompatibility.ts";
import type { Migration } from "../../../../provision/migrate/migration.ts";
import type { RunningTopology } from "../../../../provision/migrate/running-topology.ts";
import { type Conf, TopologyBuilder, toSubprocessDescription } from "../../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import { basicBolt, spout } from "../../../kit/scripted-components.ts";

async function findLack(conf: Conf, storm: Conf = {}, to = "storm-lab"): Promise<string | null> {
  const builder = new TopologyBuilder();
  builder.setSpout("spout", spout({ declares: ["word"], nextTuple: () => {} }));
  builder.setBolt("bolt", basicBolt({ execute: () => {} })).fieldsGrouping("spout", ["word"]);
  // This is the form in which the topology runs on Apache Storm: the fields grouping becomes a direct grouping.
  const topology = topologyToThrift(toSubprocessDescription(builder.createTopology().description), "topology.js");
  const lack = await findIncompatibility(
    { to, desiredLayout: { spec: { storm } } } as Migration,
    { topology, conf } as RunningTopology,
  );
  return lack === null ? null : `${lack.code} ${lack.message}`;
}

it("a conf key that storm-lab rejects blocks a migration to storm-lab, but not to Apache Storm", async () => {
  const conf = { "topology.spread.components": ["spout"] };
  assert.match(`${await findLack(conf)}`, /^SL-CONF-REFUSED .*topology\.spread\.components/);
  assert.equal(await findLack(conf, {}, "apache-storm"), null);
  assert.match(`${await findLack({ "topology.message.timeout.secs": "soon" })}`, /^SL-CONF-VALUE /);
});

it("a topology that exceeds a limit of the new nimbus stops the migration", async () => {
  const limit = { "nimbus.slots.perTopology": 2 };
  assert.match(
    `${await findLack({ "topology.workers": 3 }, limit)}`,
    /^SL-MIGRATE-LACKS the new nimbus would reject the topology/,
  );
  assert.equal(await findLack({ "topology.workers": 2 }, limit), null);
});
