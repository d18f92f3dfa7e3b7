import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { RunningTopology } from "../../../../provision/migrate/running-topology.ts";
import { findMigrationLosses, getMigratedConf } from "../../../../provision/migrate/states.ts";
import type { StormBase } from "../../../../src/platform/wire/thrift/index.ts";
import { toConf } from "../../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import savedCounts from "../../../kit/saved-counts/topology.ts";

function createRunning(kind: string, database: string, status = "ACTIVE"): RunningTopology {
  const { topology, conf = null } = savedCounts(["/words.txt", kind, database]);
  const base = { name: "words", status } as StormBase;
  const thrift = topologyToThrift(topology.description, "topology.ts");
  return { id: "words-1-1", base, topology: thrift, conf: toConf(conf), credentials: {}, sqliteFiles: [] };
}

describe("a migration", () => {
  it("loses a state in memory only without a savepoint", () => {
    const count = (takesSavepoints: boolean, running: RunningTopology) =>
      findMigrationLosses({ takesSavepoints }, [running]).length;
    assert.equal(count(true, createRunning("bolt", "memory")), 0);
    assert.equal(count(false, createRunning("bolt", "memory")), 1);
    assert.equal(count(true, createRunning("memory", "", "INACTIVE")), 1);
    assert.equal(count(false, createRunning("bolt", "sqlite:/a.db")), 0);
  });

  it("moves a state into the database that was named last, and leaves it in SQLite when migrating back", () => {
    const conf = { "storm-lab.topology.host": "node2" };
    const saved = { conf, stateMove: { engine: "apache-storm", database: "redis://typo" } };
    const key = "storm-lab.state.database";
    const to = "apache-storm";
    assert.deepEqual(getMigratedConf({ to, stateDatabase: undefined }, saved), { [key]: "redis://typo" });
    assert.deepEqual(getMigratedConf({ to, stateDatabase: "redis://node1" }, saved), { [key]: "redis://node1" });
    assert.deepEqual(getMigratedConf({ to: "storm-lab", stateDatabase: undefined }, saved), conf);
    assert.deepEqual(getMigratedConf({ to, stateDatabase: "redis://node1" }, { conf }), conf);
  });
});
